package io.omnipaxos.storage.internal.jdbc;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.SnapshotChunk;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedSnapshot;

/**
 * Binary formats of the tables of shared logs, each with a checksum. Readers ignore data
 * at the end, so that a later release can add some.
 */
final class SharedFormat {

	/** Stands for the first format level in the column {@code format_version}. */
	private static final int FIRST_VERSION = 1;

	private SharedFormat() {
	}

	/**
	 * Returns the {@code format_version} of a log at a format level. Every release
	 * refuses a version that it does not know.
	 */
	static int versionOf(int level) {
		return (level > FormatLevels.FIRST) ? level : FIRST_VERSION;
	}

	/**
	 * Returns the format level of a log with a {@code format_version}.
	 * @throws StorageException if this release does not know that version
	 */
	static int levelOf(String log, int version) {
		if (version != FIRST_VERSION && version != FormatLevels.NEWEST) {
			throw new StorageException(("Log %s is stored in format %s, and this version of the library reads the"
					+ " formats %s and %s: start the version that wrote it")
				.formatted(log, version, FIRST_VERSION, FormatLevels.NEWEST), null);
		}
		return (version == FIRST_VERSION) ? FormatLevels.FIRST : version;
	}

	static byte[] header(SharedSnapshot snapshot) {
		List<Long> marks = snapshot.anchor().marks();
		List<ProposalId> sessions = snapshot.sessions().last();
		ByteBuffer out = ByteBuffer.allocate(Long.BYTES * (6 + marks.size() + 3 * sessions.size()));
		out.putLong(snapshot.index()).putLong(snapshot.size()).putLong(snapshot.identity());
		out.putLong(snapshot.anchor().position())
			.putLong(snapshot.nextMark())
			.putInt(marks.size())
			.putInt(sessions.size());
		marks.forEach(out::putLong);
		sessions.forEach((id) -> out.putLong(id.pid().value()).putLong(id.session()).putLong(id.seq()));
		return seal(snapshot.id(), 0, Payload.of(out.array()));
	}

	static SharedSnapshot snapshot(long log, long id, byte[] header) {
		ByteBuffer in = ByteBuffer.wrap(open(id, 0, header, "omnipaxos_shared_log with log_id " + log).array());
		long index = in.getLong();
		long size = in.getLong();
		long identity = in.getLong();
		long position = in.getLong();
		long nextMark = in.getLong();
		int markCount = in.getInt();
		int sessionCount = in.getInt();
		List<Long> marks = Stream.generate(in::getLong).limit(markCount).toList();
		List<ProposalId> sessions = Stream
			.generate(() -> new ProposalId(new NodeId(in.getLong()), in.getLong(), in.getLong()))
			.limit(sessionCount)
			.toList();
		return new SharedSnapshot(id, new Anchor(log, position, marks), nextMark, index, size,
				new SessionTable(sessions), identity);
	}

	static byte[] facts(NodeId instance, Map<String, String> facts) {
		List<byte[]> texts = facts.entrySet()
			.stream()
			.flatMap((fact) -> Stream.of(fact.getKey(), fact.getValue()))
			.map((text) -> text.getBytes(StandardCharsets.UTF_8))
			.toList();
		ByteBuffer out = ByteBuffer
			.allocate(Integer.BYTES + texts.stream().mapToInt((text) -> Integer.BYTES + text.length).sum());
		out.putInt(facts.size());
		texts.forEach((text) -> out.putInt(text.length).put(text));
		return seal(instance.value(), 0, Payload.of(out.array()));
	}

	static Map<String, String> facts(NodeId instance, byte[] stored) {
		ByteBuffer in = ByteBuffer
			.wrap(open(instance.value(), 0, stored, "omnipaxos_shared_instance with node_id " + instance.value())
				.array());
		Map<String, String> facts = new HashMap<>();
		for (int left = in.getInt(); left > 0; left--) {
			facts.put(text(in), text(in));
		}
		return facts;
	}

	private static String text(ByteBuffer in) {
		byte[] text = new byte[in.getInt()];
		in.get(text);
		return new String(text, StandardCharsets.UTF_8);
	}

	/** Adds a checksum that also covers the key of the row. */
	static byte[] seal(long id, long offset, Payload data) {
		return new SnapshotChunk(offset, data).toBytes(id);
	}

	static Payload open(long id, long offset, byte[] stored, String row) {
		try {
			return SnapshotChunk.stored(id, offset, stored).data();
		}
		catch (StorageException ex) {
			throw damaged(row);
		}
	}

	/** Replaces the advice of the formats, which is for the storage of a single node. */
	static StorageException damaged(String row) {
		return new StorageException(
				"The row of %s is damaged: the checksum is wrong. Restore the tables from a backup".formatted(row),
				null);
	}

}
