package io.omnipaxos.node.internal.server;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;

/** Keeps the cached entries of several logs from filling a small heap. */
final class CacheShare {

	/** The states may take most of the heap, so the caches get one of so many parts. */
	private static final int PARTS = 8;

	private CacheShare() {
	}

	/** Lowers the default size of a log's cache to its share. Another size stays. */
	static ServerConfig limit(ServerConfig server, int logs, long heapBytes) {
		Limits set = server.limits();
		if (set.maxCachedBytes() != Limits.DEFAULT.maxCachedBytes()) {
			return server;
		}
		return server.withLimits(new Limits(set.maxEntryBytes(), set.maxPendingBytes(), set.maxUndecidedBytes(),
				set.maxPieceBytes(), set.windowBytes(), Math.min(set.maxCachedBytes(), heapBytes / PARTS / logs)));
	}

}
