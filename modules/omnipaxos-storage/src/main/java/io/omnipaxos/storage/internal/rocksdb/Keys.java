package io.omnipaxos.storage.internal.rocksdb;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

import io.omnipaxos.core.model.NodeId;

/**
 * Keys whose byte order is the order of the numbers in them, which are never negative.
 */
final class Keys {

	static final byte[] IDENTITY = text("identity");

	/** Prefix of the keys of peers. */
	static final byte[] PEERS = text("identity/");

	private static final String KNOWN = "known/";

	private static final String LOG = "log/";

	private Keys() {
	}

	/**
	 * Returns the key of a peer's identity in a configuration. It comes before the keys
	 * of logs.
	 */
	static byte[] peer(int configurationId, NodeId peer) {
		return text("identity/%s/%s".formatted(configurationId, peer.value()));
	}

	static boolean isOfPeer(byte[] key) {
		return new String(key, StandardCharsets.UTF_8).startsWith("identity/");
	}

	/** Returns the configuration in a peer's key. */
	static int configurationOfPeer(byte[] key) {
		return Integer.parseInt(new String(key, StandardCharsets.UTF_8).split("/")[1]);
	}

	/** Returns the key of a log of the cluster. It comes before the keys of logs. */
	static byte[] known(String name) {
		return text(KNOWN + name);
	}

	static boolean isOfKnown(byte[] key) {
		return new String(key, StandardCharsets.UTF_8).startsWith(KNOWN);
	}

	static String nameOfKnown(byte[] key) {
		return new String(key, StandardCharsets.UTF_8).substring(KNOWN.length());
	}

	/** Returns the key of a log's header. */
	static byte[] log(String name) {
		return text(LOG + name);
	}

	/** Returns the name of the log in the key of its header. */
	static String nameOf(byte[] key) {
		return new String(key, StandardCharsets.UTF_8).substring(LOG.length());
	}

	/** Returns the key of a block of entries. */
	static byte[] entries(int logId, long first) {
		return ByteBuffer.allocate(Integer.BYTES + Long.BYTES).putInt(logId).putLong(first).array();
	}

	/** Returns whether a block of entries belongs to a log. */
	static boolean isOfLog(byte[] key, int logId) {
		return ByteBuffer.wrap(key).getInt() == logId;
	}

	/** Returns the index of the first entry of a block. */
	static long first(byte[] key) {
		return ByteBuffer.wrap(key).getLong(Integer.BYTES);
	}

	/** Returns the key of a chunk of a snapshot. */
	static byte[] snapshot(int logId, long number, long offset) {
		return ByteBuffer.allocate(Integer.BYTES + 2 * Long.BYTES)
			.putInt(logId)
			.putLong(number)
			.putLong(offset)
			.array();
	}

	/** Returns whether a chunk belongs to a snapshot. */
	static boolean isOfSnapshot(byte[] key, int logId, long number) {
		return isOfLog(key, logId) && ByteBuffer.wrap(key).getLong(Integer.BYTES) == number;
	}

	/** Returns the offset of a chunk in its snapshot. */
	static long offset(byte[] key) {
		return ByteBuffer.wrap(key).getLong(Integer.BYTES + Long.BYTES);
	}

	private static byte[] text(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
