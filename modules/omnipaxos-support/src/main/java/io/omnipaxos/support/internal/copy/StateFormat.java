package io.omnipaxos.support.internal.copy;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * What the storage tool knows about the log of a replicated state. It has none of the
 * application's types, and no storage records whether a log is that of a state. So it
 * recognises one by the released parts of its format.
 */
public final class StateFormat {

	/** The entry of this single byte drops scheduled commands and open events. */
	public static final byte DROP_PENDING = 11;

	private static final byte SUBMISSION = 1;

	/** Bytes before the JSON of a snapshot: its version, and the length of the JSON. */
	private static final int SNAPSHOT_HEAD = 1 + Integer.BYTES;

	private static final byte[] SNAPSHOT_START = "{\"next\":".getBytes(StandardCharsets.US_ASCII);

	/** Bytes before the numbers of an entry: its kind, and the session of its call. */
	private static final int ENTRY_HEAD = 1 + Long.BYTES;

	/**
	 * The times of the years 1971 to 2109 take so many bytes, with seven bits in each.
	 */
	private static final int TIME_BYTES = 6;

	private StateFormat() {
	}

	/** Returns whether the snapshot of a state begins with these bytes. */
	public static boolean isSnapshot(byte[] bytes) {
		int end = SNAPSHOT_HEAD + SNAPSHOT_START.length;
		return bytes.length > end && Arrays.equals(bytes, SNAPSHOT_HEAD, end, SNAPSHOT_START, 0, SNAPSHOT_START.length);
	}

	/** Returns whether an entry may be that of a state. No text or JSON is. */
	public static boolean mayBeEntry(byte[] entry) {
		return entry.length > 0 && Math.abs(entry[0]) < ' ' && (!hasKindOfCommand(entry) || isCommand(entry));
	}

	/** Returns whether an entry submits or schedules the command of a state. */
	public static boolean isCommand(byte[] entry) {
		int node = endOfNumber(entry, ENTRY_HEAD);
		int call = endOfNumber(entry, node);
		int time = endOfNumber(entry, call);
		return time < entry.length && time - call == TIME_BYTES && hasKindOfCommand(entry);
	}

	/** Returns whether an entry submits a command of this name, without a request ID. */
	public static boolean submits(byte[] entry, String command) {
		byte[] name = text(command);
		int start = endOfNumber(entry, endOfNumber(entry, endOfNumber(entry, ENTRY_HEAD)));
		return start + name.length <= entry.length && entry[0] == SUBMISSION
				&& Arrays.equals(entry, start, start + name.length, name, 0, name.length);
	}

	/**
	 * Returns an entry that submits a command, for which no caller waits. It has no time,
	 * so the state keeps its own, whatever the tool's clock says.
	 * @param session random number, from which the command gets its seed
	 */
	public static byte[] submission(long session, String command, String json) {
		// The node 1 with the byte that marks a stamp, the call 0, and the time 0.
		byte[] numbers = { (byte) 0x81, 0, 0, 0 };
		byte[] name = text(command);
		byte[] content = json.getBytes(StandardCharsets.UTF_8);
		return ByteBuffer.allocate(ENTRY_HEAD + numbers.length + name.length + content.length)
			.put(SUBMISSION)
			.putLong(session)
			.put(numbers)
			.put(name)
			.put(content)
			.array();
	}

	/** Returns a name of under 128 ASCII characters, behind its length. */
	private static byte[] text(String name) {
		return ((char) name.length() + name).getBytes(StandardCharsets.US_ASCII);
	}

	private static boolean hasKindOfCommand(byte[] entry) {
		return entry[0] == SUBMISSION || entry[0] == 2 || entry[0] == 5 || entry[0] == 6;
	}

	private static int endOfNumber(byte[] entry, int start) {
		int last = start;
		while (last < entry.length && entry[last] < 0) {
			last++;
		}
		return last + 1;
	}

}
