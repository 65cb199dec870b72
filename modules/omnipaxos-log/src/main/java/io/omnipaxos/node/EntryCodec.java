package io.omnipaxos.node;

import java.util.List;

/**
 * Converts entries into bytes and back. Must be thread-safe.
 * <p>
 * An entry is encoded once, on the node that appends it, and stored and sent as those
 * bytes. <b>Every node must be able to decode what any other has ever encoded</b>, across
 * versions of the application.
 *
 * @param <T> type of the entries
 */
public interface EntryCodec<T> {

	/**
	 * Returns the codec of a log whose entries are bytes already. The arrays are not
	 * copied, so they must not be changed after the call.
	 */
	static EntryCodec<byte[]> ofBytes() {
		return BytesEntryCodec.INSTANCE;
	}

	/**
	 * Encodes an entry.
	 * @param entry entry to encode
	 * @return its bytes, in an array that is not changed afterwards
	 * @throws IllegalArgumentException if it can't be encoded
	 */
	byte[] encode(T entry);

	/**
	 * Decodes an entry.
	 * @param bytes bytes of the entry; the array must not be changed
	 * @return entry
	 * @throws IllegalArgumentException if the bytes are not an entry
	 */
	T decode(byte[] bytes);

	/**
	 * Returns the parts of the type that can't be decoded as they were encoded. Each has
	 * one sentence that says where it is, why, and how to fix it. A node does not create
	 * a log with such a type, and logs a warning if the log is already in use.
	 */
	default List<String> losses() {
		return List.of();
	}

}
