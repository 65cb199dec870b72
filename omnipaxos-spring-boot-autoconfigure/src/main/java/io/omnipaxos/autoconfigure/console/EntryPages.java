package io.omnipaxos.autoconfigure.console;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.omnipaxos.autoconfigure.internal.StarterLogs;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.LogIndexes;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * Reads the decided entries of a log as text, page by page. It keeps little of the log in
 * memory, however large the entries are, and however many users read them.
 */
final class EntryPages {

	private static final int PAGE = 50;

	private static final int BATCH = 500;

	private static final long BATCH_BYTES = 1 << 20;

	private static final int MAX_TEXT = 2000;

	/** Maximum number of concurrent readers. */
	private static final int MAX_READERS = 2;

	/** Time limit of a search. The next request continues where it stopped. */
	private static final long MAX_NANOS = TimeUnit.SECONDS.toNanos(1);

	private static final String TRIMMED = "Everything up to here was trimmed";

	private static final String SNAPSHOTTED = "Everything up to here is in a snapshot";

	private final Map<String, EntryType<?>> types;

	private final List<String> confidential = StarterLogs.names(ClassUtils.getDefaultClassLoader());

	private final Duration patience;

	private final Semaphore readers = new Semaphore(MAX_READERS, true);

	/**
	 * Creates the reader.
	 * @param types types of the logs
	 * @param patience maximum time that a reader waits for others
	 */
	EntryPages(List<EntryType<?>> types, Duration patience) {
		this.types = types.stream().collect(Collectors.toUnmodifiableMap(EntryType::name, (type) -> type));
		this.patience = patience;
	}

	/**
	 * Returns a page, or {@code null} if too many others are being read.
	 * @param log log to read
	 * @param from first index, or {@code null} for the newest entries, or the oldest in a
	 * search
	 * @param text text that an entry must contain, ignoring case, or {@code null}
	 */
	@Nullable Page read(ReplicatedLog<?> log, @Nullable Long from, @Nullable String text) {
		try {
			if (!this.readers.tryAcquire(this.patience.toNanos(), TimeUnit.NANOSECONDS)) {
				return null;
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return null;
		}
		try {
			return page(log, from, text);
		}
		finally {
			this.readers.release();
		}
	}

	private <T> Page page(ReplicatedLog<T> log, @Nullable Long from, @Nullable String text) {
		Pattern wanted = (text != null)
				? Pattern.compile(text, Pattern.LITERAL | Pattern.CASE_INSENSITIVE | Pattern.UNICODE_CASE) : null;
		long decided = log.indexes().decided();
		long start = (from != null) ? from : (text != null) ? 0 : Math.max(0, decided - PAGE);
		long deadline = System.nanoTime() + MAX_NANOS;
		LogIndexes now = log.indexes();
		// Does not read snapshots, which may be large and are not shown.
		List<Row> rows = new ArrayList<>(gone(now, start).stream().filter((row) -> row.contains(wanted)).toList());
		long next = Math.max(start, now.compacted());
		while (next < decided && rows.size() < PAGE && System.nanoTime() - deadline < 0) {
			long end = Math.min(decided, next + ((text != null) ? BATCH : PAGE - rows.size()));
			for (LogEntry<T> entry : log.read(next, end, BATCH_BYTES).orElse(List.of())) {
				Row row = row(log.name(), entry);
				next = Math.max(next, row.index() + 1);
				if (row.contains(wanted)) {
					rows.add(row.shortened());
				}
				if (rows.size() == PAGE) {
					break;
				}
			}
		}
		return new Page(rows, (next < decided) ? next : null, text != null);
	}

	private static List<Row> gone(LogIndexes now, long from) {
		List<Row> rows = new ArrayList<>();
		long kept = now.hasSnapshot() ? now.snapshotBase() : now.compacted();
		if (from < kept) {
			rows.add(new Row(kept - 1, "gone", TRIMMED));
		}
		if (now.hasSnapshot() && from < now.compacted()) {
			rows.add(new Row(now.compacted() - 1, "gone", SNAPSHOTTED));
		}
		return rows;
	}

	private <T> Row row(String log, LogEntry<T> entry) {
		return switch (entry) {
			case LogEntry.Decided<T> decided -> new Row(decided.index(), "value", text(log, decided.value()));
			case LogEntry.Undecided<T> undecided -> new Row(undecided.index(), "value", text(log, undecided.value()));
			// The log was compacted meanwhile.
			case LogEntry.Trimmed<T> trimmed -> new Row(trimmed.index() - 1, "gone", TRIMMED);
			case LogEntry.Snapshotted<T> snapshotted -> new Row(snapshotted.index() - 1, "gone", SNAPSHOTTED);
			case LogEntry.StopSign<T> stopSign ->
				new Row(stopSign.index(), "end", "A configuration ends; the next is " + stopSign.next());
		};
	}

	/** Shown as it is stored, which is JSON unless the application has its own codec. */
	@SuppressWarnings("unchecked")
	private String text(String log, Object value) {
		if (this.confidential.contains(log)) {
			return "(confidential)";
		}
		EntryType<Object> type = (EntryType<Object>) this.types.get(log);
		return (type != null) ? new String(type.codec().encode(value), StandardCharsets.UTF_8) : String.valueOf(value);
	}

	/**
	 * A page of entries.
	 *
	 * @param entries entries in the order of the log
	 * @param next first index of the next page, or {@code null} at the end
	 * @param searched whether only matching entries are included
	 */
	record Page(List<Row> entries, @Nullable Long next, boolean searched) {
	}

	/**
	 * One entry.
	 *
	 * @param index its index
	 * @param kind {@code value}, {@code gone} or {@code end}
	 * @param text its content
	 */
	record Row(long index, String kind, String text) {

		private boolean contains(@Nullable Pattern wanted) {
			return wanted == null || wanted.matcher(this.text).find();
		}

		private Row shortened() {
			return (this.text.length() > MAX_TEXT)
					? new Row(this.index, this.kind, this.text.substring(0, MAX_TEXT) + " …") : this;
		}

	}

}
