package io.omnipaxos.node.state;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.node.state.StateEntry.Cancel;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateEntry.DropPending;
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
import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;

/**
 * Reads the entries that {@link StateEntryCodec} writes, one after the other. For one
 * thread.
 */
final class StateEntryReader {

	private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

	/**
	 * First bytes of entries in other logs, which are JSON. No kind has these numbers.
	 */
	private static final String JSON = " {[\"";

	private byte[] entry = {};

	/** Position of the next byte. */
	private int at;

	/** Name of the latest submitted command, because most entries have the same. */
	private String command = "";

	private byte[] commandBytes = {};

	/**
	 * Reads an entry.
	 * @throws UnknownToThisVersionException if only a newer version can read it
	 */
	StateEntry read(byte[] bytes) {
		this.entry = bytes;
		this.at = 1;
		try {
			byte kind = bytes[0];
			return switch (kind) {
				case StateEntryCodec.SUBMISSION -> submission(false);
				case StateEntryCodec.REQUEST -> submission(true);
				case StateEntryCodec.KEEP_ANSWERS -> new KeepAnswers(origin(), (int) number());
				case StateEntryCodec.TIME_RESET -> new TimeReset(origin(), number());
				case StateEntryCodec.LATER -> later(false);
				case StateEntryCodec.NAMED_LATER -> later(true);
				case StateEntryCodec.CANCEL -> new Cancel(origin(), text());
				case StateEntryCodec.DUE -> new Due(origin(), number(), new Scheduled.Id(number(), (int) number()));
				case StateEntryCodec.NEED -> new Need(origin(), text(), number(), texts());
				case StateEntryCodec.CLOSED -> closed();
				case StateEntryCodec.DROP_PENDING -> new DropPending();
				case StateEntryCodec.COMPARISON -> new Comparison();
				case StateEntryCodec.HOLDING -> new Holding(number(), number(), fixed(), fixed());
				case StateEntryCodec.PAUSE -> pause();
				default -> {
					if (kind < 0) {
						yield new Note();
					}
					if (JSON.indexOf(kind) >= 0) {
						throw new IllegalArgumentException(
								"it contains entries that are not commands. Set another name for the state's log");
					}
					throw new UnknownToThisVersionException("an entry of kind " + kind);
				}
			};
		}
		catch (IndexOutOfBoundsException ex) {
			throw new IllegalArgumentException("This is not an entry of a state", ex);
		}
	}

	private Submission submission(boolean request) {
		Origin origin = origin();
		long time = number();
		String requestId = request ? text() : null;
		return new Submission(origin, time, requestId, command(), this.entry, this.at);
	}

	private Later later(boolean named) {
		Origin origin = origin();
		long time = number();
		long due = number();
		String name = named ? text() : null;
		return new Later(origin, time, due, name, text(), rest());
	}

	private Closed closed() {
		Origin origin = origin();
		long time = number();
		Scheduled.Id event = new Scheduled.Id(number(), (int) number());
		String effect = text();
		String command = text();
		return new Closed(origin, time, effect, event, command.isEmpty() ? null : command, rest());
	}

	private Pause pause() {
		boolean paused = number() != 0;
		return new Pause(text(), paused);
	}

	private Set<String> texts() {
		Set<String> texts = new HashSet<>();
		while (this.at < this.entry.length) {
			texts.add(text());
		}
		return texts;
	}

	private Origin origin() {
		long session = fixed();
		long pid = number();
		boolean stamped = pid > 0 && this.entry[this.at - 1] == 0;
		return new Origin(pid, session, number(), stamped);
	}

	private String command() {
		int end = endOfText();
		if (!Arrays.equals(this.entry, this.at, end, this.commandBytes, 0, this.commandBytes.length)) {
			this.commandBytes = Arrays.copyOfRange(this.entry, this.at, end);
			this.command = new String(this.commandBytes, StandardCharsets.UTF_8);
		}
		this.at = end;
		return this.command;
	}

	private String text() {
		int end = endOfText();
		String text = new String(this.entry, this.at, end - this.at, StandardCharsets.UTF_8);
		this.at = end;
		return text;
	}

	/** Moves to the start of a text, and returns its end. */
	private int endOfText() {
		int length = (int) number();
		return Objects.checkFromIndexSize(this.at, length, this.entry.length) + length;
	}

	private byte[] rest() {
		return Arrays.copyOfRange(this.entry, this.at, this.entry.length);
	}

	private long fixed() {
		long number = (long) LONGS.get(this.entry, this.at);
		this.at += Long.BYTES;
		return number;
	}

	private long number() {
		long number = 0;
		for (int shift = 0; shift < 64; shift += 7) {
			byte next = this.entry[this.at++];
			number |= (next & 0x7fL) << shift;
			if (next >= 0) {
				break;
			}
		}
		return number;
	}

}
