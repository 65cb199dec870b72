package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

/**
 * Information that readers need about a segment. Immutable.
 *
 * @param file file of the segment
 * @param begin first index whose entry is not in an earlier segment
 * @param waypoints positions at which reads can start, or {@code null} if they are at the
 * end of the file
 */
record Segment(SegmentFile file, long begin, @Nullable Waypoints waypoints) {

	/** Returns the positions at which reads can start. */
	Waypoints waypoints(SegmentReader reader) throws IOException {
		if (this.waypoints != null) {
			return this.waypoints;
		}
		StoredRecord seal = reader.seal();
		if (seal == null) {
			throw reader.window().damaged("its end is missing");
		}
		return Waypoints.of(Arrays.copyOfRange(seal.table(), 2, seal.table().length));
	}

}
