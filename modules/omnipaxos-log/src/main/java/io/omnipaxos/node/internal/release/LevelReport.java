package io.omnipaxos.node.internal.release;

import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.support.internal.format.FormatLevels;

/**
 * What a node tells its peers about the format level.
 *
 * @param level level of its cluster, or 0 while it is not sure of one
 * @param logs identities of its logs that have entries
 */
record LevelReport(int level, List<Long> logs) {

	static final LevelReport NONE = new LevelReport(0, List.of());

	/** So many logs show which cluster a node belongs to, and keep the report small. */
	private static final int MAX_LOGS = 64;

	LevelReport {
		logs = logs.stream().sorted().limit(MAX_LOGS).toList();
	}

	/** Reads the rest of a report, which the previous release leaves out. */
	static LevelReport read(ByteBuffer content) {
		if (!content.hasRemaining()) {
			return new LevelReport(FormatLevels.FIRST, List.of());
		}
		int level = content.getInt();
		return new LevelReport(level, LongStream.generate(content::getLong).limit(content.getInt()).boxed().toList());
	}

	int length() {
		return 2 * Integer.BYTES + this.logs.size() * Long.BYTES;
	}

	void write(ByteBuffer content) {
		content.putInt(this.level).putInt(this.logs.size());
		this.logs.forEach(content::putLong);
	}

	/** Returns whether both nodes have entries, but no log in common. */
	boolean isOfAnotherClusterThan(LevelReport other) {
		return !this.logs.isEmpty() && !other.logs.isEmpty() && Collections.disjoint(this.logs, other.logs);
	}

}
