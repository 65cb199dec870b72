package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.Damage;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.WorkflowRow;

/**
 * Prints a range of one log as JSON lines. They are ASCII, so neither the encoding of the
 * terminal nor the control characters in an entry matter.
 */
final class Dump implements LogSink {

	private final PrintStream out;

	private final String log;

	private final long from;

	private final long to;

	private final List<String> names = new ArrayList<>();

	private boolean chosen;

	/** Index of the next entry. */
	private long next;

	/** Bytes of the snapshot so far. */
	private long offset;

	/** Backups and shared databases only have decided entries. */
	private long decided = Long.MAX_VALUE;

	/**
	 * Creates a dump.
	 * @param typed the command {@code dump SOURCE LOG [FROM [TO]]}
	 */
	Dump(PrintStream out, Arguments typed) {
		this.out = out;
		this.log = typed.get(2);
		this.from = index(typed, 3, 0);
		this.to = index(typed, 4, Long.MAX_VALUE);
		if (this.to <= this.from) {
			throw new IllegalArgumentException(
					"The range is empty. Its end is not included, so it has to be greater than " + this.from);
		}
	}

	private static long index(Arguments typed, int number, long otherwise) {
		if (typed.words().size() <= number) {
			return otherwise;
		}
		if (!typed.get(number).matches("[0-9]{1,18}")) {
			throw new IllegalArgumentException("'%s' is not an index, such as 0 or 1000".formatted(typed.get(number)));
		}
		return Long.parseLong(typed.get(number));
	}

	/** Prints from a source that can only be read as a whole. */
	void of(Consumer<LogSink> source) {
		source.accept(this);
		requireLogAmong(this.names);
	}

	/** Reads only the range, besides what the storage checks when it is opened. */
	void of(NodeData data) {
		requireLogAmong(data.logs());
		try (Storage storage = data.storage().open(this.log)) {
			StoredState state = storage.load();
			this.decided = state.decidedIndex();
			LogStart start = (this.from < state.compactedIndex())
					? new LogStart(this.log, state.compactedIndex(), state.snapshot())
					: new LogStart(this.log, this.from, null);
			if (!start.copy(storage, Math.min(this.to, state.acceptedIndex()), this)) {
				throw Damage.of("Entries of log %s, or parts of its snapshot, are missing".formatted(this.log));
			}
		}
	}

	private void requireLogAmong(Collection<String> logs) {
		if (!logs.contains(this.log)) {
			throw new IllegalArgumentException(
					"There is no log '%s'. Name one of these: %s".formatted(this.log, new TreeSet<>(logs)));
		}
	}

	@Override
	public void begin(LogStart start) {
		this.names.add(start.name());
		this.chosen = start.name().equals(this.log);
		this.next = start.index();
		this.offset = 0;
		if (this.chosen && this.from < this.next) {
			print("{\"compactedBefore\":%s}".formatted(this.next));
		}
	}

	@Override
	public void snapshot(Payload piece) {
		if (this.chosen && this.from < this.next) {
			print("{\"snapshotOffset\":%s,%s}".formatted(this.offset, base64(piece)));
		}
		this.offset += piece.size();
	}

	@Override
	public void entries(List<Entry> entries) {
		for (Entry entry : entries) {
			long index = this.next++;
			if (this.chosen && index >= this.from && index < this.to) {
				print("{\"index\":%s,\"decided\":%s,%s}".formatted(index, index < this.decided, content(entry)));
			}
		}
	}

	private static String content(Entry entry) {
		if (entry instanceof Entry.StopSign stop) {
			return "\"stopSign\":" + quoted(stop.next().toString());
		}
		Payload payload = ((Entry.Command) entry).payload();
		String text = new String(payload.array(), StandardCharsets.UTF_8);
		return Arrays.equals(text.getBytes(StandardCharsets.UTF_8), payload.array()) ? "\"text\":" + quoted(text)
				: base64(payload);
	}

	private static String base64(Payload bytes) {
		return "\"base64\":\"%s\"".formatted(Base64.getEncoder().encodeToString(bytes.array()));
	}

	private static String quoted(String text) {
		StringBuilder json = new StringBuilder("\"");
		for (int at = 0; at < text.length(); at++) {
			char character = text.charAt(at);
			if (character < ' ' || character > '~') {
				json.append("\\u").append(HexFormat.of().toHexDigits(character));
			}
			else {
				json.append((character == '"' || character == '\\') ? "\\" : "").append(character);
			}
		}
		return json.append('"').toString();
	}

	private void print(String line) {
		this.out.print(line + "\n");
		if (this.out.checkError()) {
			throw new StorageException("The dump is incomplete, because its output was closed, or its disk is full",
					null);
		}
	}

	/** These rows are not a part of any log. */
	@Override
	public void workflows(List<WorkflowRow> rows) {
	}

	@Override
	public void end() {
	}

}
