package io.omnipaxos.node.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;

import io.omnipaxos.node.state.StateEntry.Cancel;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateEntry.Due;
import io.omnipaxos.node.state.StateEntry.Holding;
import io.omnipaxos.node.state.StateEntry.KeepAnswers;
import io.omnipaxos.node.state.StateEntry.Later;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.node.state.StateEntry.Note;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Pause;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntry.TimeReset;
import io.omnipaxos.support.internal.copy.StateFormat;
import org.jspecify.annotations.Nullable;

/**
 * Writes the entries of a state's log: a byte for the kind, the call, and then the
 * content. Numbers have a variable length, with seven bits in each byte, starting with
 * the lowest. Texts are UTF-8 with their length before them. The number of a node ends
 * with a redundant zero byte if the call is {@linkplain Origin#stamped() stamped}, which
 * releases without stamps read as the same number.
 * <p>
 * <b>A kind never changes.</b> A node that reads an unknown kind stops there until it is
 * upgraded, unless the kind is negative, which can be ignored. {@link StateFormat}
 * recognises the kinds from -31 to 31.
 */
final class StateEntryCodec {

	static final byte SUBMISSION = 1;

	/** Like a submission, with the id of the request before the command. */
	static final byte REQUEST = 2;

	static final byte KEEP_ANSWERS = 3;

	static final byte TIME_RESET = 4;

	static final byte LATER = 5;

	/** Like the previous one, with the name of the schedule before the command. */
	static final byte NAMED_LATER = 6;

	static final byte CANCEL = 7;

	static final byte DUE = 8;

	static final byte NEED = 9;

	static final byte CLOSED = 10;

	static final byte DROP_PENDING = StateFormat.DROP_PENDING;

	static final byte COMPARISON = -1;

	static final byte HOLDING = -2;

	static final byte PAUSE = -3;

	private static final int MAX_NUMBER = 10;

	/** Kind, session and six numbers. */
	private static final int MAX_HEAD = 1 + 8 + 6 * MAX_NUMBER;

	private StateEntryCodec() {
	}

	static byte[] encode(Submission entry) {
		return submission(entry.origin(), entry.time(), entry.requestId(), entry.command(),
				(head) -> behind(head, entry.content()));
	}

	/**
	 * Writes a command that is submitted, into one array.
	 * @param content returns the command behind so many bytes, which are written here
	 */
	static byte[] submission(Origin origin, long time, @Nullable String requestId, String command,
			IntFunction<byte[]> content) {
		byte[] id = utf8(requestId);
		byte[] name = utf8(command);
		int head = 1 + length(origin) + length(time) + ((requestId != null) ? length(id.length) + id.length : 0)
				+ length(name.length) + name.length;
		byte[] entry = content.apply(head);
		ByteBuffer bytes = ByteBuffer.wrap(entry);
		bytes.put((requestId != null) ? REQUEST : SUBMISSION);
		putOrigin(bytes, origin);
		putNumber(bytes, time);
		if (requestId != null) {
			putText(bytes, id);
		}
		putText(bytes, name);
		return entry;
	}

	/** Returns content behind so many bytes. */
	static byte[] behind(int head, byte[] content) {
		byte[] entry = new byte[head + content.length];
		System.arraycopy(content, 0, entry, head, content.length);
		return entry;
	}

	static byte[] encode(Later entry) {
		byte[] name = utf8(entry.name());
		byte[] command = utf8(entry.command());
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD + name.length + command.length + entry.content().length);
		bytes.put((entry.name() != null) ? NAMED_LATER : LATER);
		putOrigin(bytes, entry.origin());
		putNumber(bytes, entry.time());
		putNumber(bytes, entry.due());
		if (entry.name() != null) {
			putText(bytes, name);
		}
		putText(bytes, command);
		bytes.put(entry.content());
		return written(bytes);
	}

	static byte[] encode(Cancel entry) {
		byte[] name = utf8(entry.name());
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD + name.length);
		bytes.put(CANCEL);
		putOrigin(bytes, entry.origin());
		putText(bytes, name);
		return written(bytes);
	}

	static byte[] encode(Due entry) {
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD);
		bytes.put(DUE);
		putOrigin(bytes, entry.origin());
		putNumber(bytes, entry.time());
		putNumber(bytes, entry.id().index());
		putNumber(bytes, entry.id().place());
		return written(bytes);
	}

	static byte[] encode(Need entry) {
		byte[] effect = utf8(entry.effect());
		List<byte[]> types = entry.types().stream().sorted().map(StateEntryCodec::utf8).toList();
		int length = types.stream().mapToInt((type) -> type.length + MAX_NUMBER).sum();
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD + effect.length + length);
		bytes.put(NEED);
		putOrigin(bytes, entry.origin());
		putText(bytes, effect);
		putNumber(bytes, entry.from());
		types.forEach((type) -> putText(bytes, type));
		return written(bytes);
	}

	static byte[] encode(Closed entry) {
		byte[] effect = utf8(entry.effect());
		byte[] command = utf8(entry.command());
		ByteBuffer bytes = ByteBuffer
			.allocate(MAX_HEAD + 2 * MAX_NUMBER + effect.length + command.length + entry.content().length);
		bytes.put(CLOSED);
		putOrigin(bytes, entry.origin());
		putNumber(bytes, entry.time());
		putNumber(bytes, entry.event().index());
		putNumber(bytes, entry.event().place());
		putText(bytes, effect);
		putText(bytes, command);
		bytes.put(entry.content());
		return written(bytes);
	}

	static byte[] encode(KeepAnswers entry) {
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD);
		bytes.put(KEEP_ANSWERS);
		putOrigin(bytes, entry.origin());
		putNumber(bytes, entry.requests());
		return written(bytes);
	}

	static byte[] encode(TimeReset entry) {
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD);
		bytes.put(TIME_RESET);
		putOrigin(bytes, entry.origin());
		putNumber(bytes, entry.time());
		return written(bytes);
	}

	static byte[] encode(Comparison entry) {
		return new byte[] { COMPARISON };
	}

	static byte[] encode(Holding entry) {
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD);
		bytes.put(HOLDING);
		putNumber(bytes, entry.index());
		putNumber(bytes, entry.pid());
		bytes.putLong(entry.version());
		bytes.putLong(entry.digest());
		return written(bytes);
	}

	static byte[] encode(Pause entry) {
		byte[] effect = utf8(entry.effect());
		ByteBuffer bytes = ByteBuffer.allocate(MAX_HEAD + effect.length);
		bytes.put(PAUSE);
		putNumber(bytes, entry.paused() ? 1 : 0);
		putText(bytes, effect);
		return written(bytes);
	}

	/** Reads a single entry, as {@link StateEntryReader} does many. */
	static StateEntry decode(byte[] entry) {
		return new StateEntryReader().read(entry);
	}

	private static byte[] utf8(@Nullable String text) {
		return (text != null) ? text.getBytes(StandardCharsets.UTF_8) : new byte[0];
	}

	private static void putOrigin(ByteBuffer bytes, Origin origin) {
		bytes.putLong(origin.session());
		putNumber(bytes, origin.pid());
		if (origin.stamped()) {
			int last = bytes.position() - 1;
			bytes.put(last, (byte) (bytes.get(last) | 0x80)).put((byte) 0);
		}
		putNumber(bytes, origin.call());
	}

	private static int length(Origin origin) {
		return Long.BYTES + length(origin.pid()) + (origin.stamped() ? 1 : 0) + length(origin.call());
	}

	private static void putText(ByteBuffer bytes, byte[] text) {
		putNumber(bytes, text.length);
		bytes.put(text);
	}

	/** Returns the number of bytes for a number. */
	private static int length(long number) {
		return (Long.SIZE - Long.numberOfLeadingZeros(number | 1) + 6) / 7;
	}

	private static void putNumber(ByteBuffer bytes, long number) {
		long rest = number;
		while ((rest & ~0x7fL) != 0) {
			bytes.put((byte) (rest | 0x80));
			rest >>>= 7;
		}
		bytes.put((byte) rest);
	}

	private static byte[] written(ByteBuffer bytes) {
		byte[] written = new byte[bytes.position()];
		bytes.flip().get(written);
		return written;
	}

	/**
	 * An entry that this version can't apply, because a newer version of the library or
	 * of the application has written it, or because its constructor now refuses it.
	 */
	static final class UnknownToThisVersionException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		static final String UPGRADE = "which this version of the application does not know: upgrade this node";

		private final String wayOut;

		UnknownToThisVersionException(String what) {
			this(what, UPGRADE, null);
		}

		UnknownToThisVersionException(String what, String wayOut, @Nullable Throwable cause) {
			super(what, cause);
			this.wayOut = wayOut;
		}

		/**
		 * Returns the exception for a name that no class has.
		 * @param kind such as "a command"
		 * @param annotation what sets the name of such a class
		 */
		static UnknownToThisVersionException ofName(String kind, String name, Class<?> annotation) {
			return new UnknownToThisVersionException("%s '%s'".formatted(kind, name),
					"%s. Or, if its class was renamed, annotate that with @%s(\"%s\")".formatted(UPGRADE,
							annotation.getSimpleName(), name),
					null);
		}

		/** Returns the problem, and how to fix it. */
		String wayOut() {
			return this.wayOut;
		}

	}

}
