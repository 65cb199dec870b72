package io.omnipaxos.test.internal;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.Batch;
import io.omnipaxos.support.internal.shared.EntryLimit;
import io.omnipaxos.support.internal.shared.Instance;
import io.omnipaxos.support.internal.shared.LogCursor;
import io.omnipaxos.support.internal.shared.Page;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedSnapshot;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;

/**
 * A shared storage in memory, with the faults of a database: statements that fail, arrive
 * late or get no answer, appends that commit out of order, and fail-overs that lose the
 * latest commits. Thread-safe.
 */
public final class MemoryDatabase {

	private final NavigableMap<String, SharedLog> logs = new TreeMap<>();

	private final NavigableMap<Key, Batch> batches = new TreeMap<>();

	private final NavigableMap<Key, Piece> pieces = new TreeMap<>();

	private final NavigableMap<NodeId, Instance> instances = new TreeMap<>();

	/** Positions of appends that have not committed yet. */
	private final Set<Key> writing = new TreeSet<>();

	private final Deque<Runnable> late = new ArrayDeque<>();

	/** For each commit, the steps that undo it. */
	private final Deque<Deque<Runnable>> commits = new ArrayDeque<>();

	private final LongSupplier clock;

	private int failOvers;

	private long statements;

	public MemoryDatabase() {
		this(System::currentTimeMillis);
	}

	/** Creates a database whose clock returns the milliseconds of the epoch. */
	public MemoryDatabase(LongSupplier clock) {
		this.clock = clock;
	}

	/** Returns a connection without faults. */
	public SharedStorage connect() {
		return connect(() -> Fault.NONE);
	}

	public SharedStorage connect(Link link) {
		return new Client(link);
	}

	/** Returns how many statements have arrived. */
	public synchronized long statements() {
		return this.statements;
	}

	/** Returns the number of commits, to which {@link #failOver} can return. */
	public synchronized int commits() {
		return this.commits.size();
	}

	/** Continues on a replica that has only so many commits. */
	public synchronized void failOver(int commits) {
		this.failOvers++;
		this.writing.clear();
		while (this.commits.size() > commits) {
			this.commits.pop().forEach(Runnable::run);
		}
	}

	/** Runs the oldest statement that was delayed, and returns whether there was one. */
	public boolean runLateStatement() {
		Runnable statement = locked(() -> Optional.ofNullable(this.late.poll())).orElse(null);
		if (statement != null) {
			statement.run();
		}
		return statement != null;
	}

	private synchronized <T> T locked(Supplier<T> work) {
		return work.get();
	}

	private synchronized void commit(Runnable changes) {
		this.commits.push(new ArrayDeque<>());
		changes.run();
	}

	/** Sets or deletes a row, as part of the latest commit. */
	private <K, V> void set(Map<K, V> table, K key, @Nullable V row) {
		V before = table.get(key);
		table.compute(key, (same, old) -> row);
		this.commits.element().push(() -> table.compute(key, (same, later) -> before));
	}

	private <K, V> boolean deleteIf(Map<K, V> table, BiPredicate<K, V> condition) {
		List<K> keys = table.entrySet()
			.stream()
			.filter((row) -> condition.test(row.getKey(), row.getValue()))
			.map(Map.Entry::getKey)
			.toList();
		keys.forEach((key) -> set(table, key, null));
		return !keys.isEmpty();
	}

	private Optional<SharedLog> log(long id) {
		return this.logs.values().stream().filter((log) -> log.id() == id).findFirst();
	}

	private Page page(Anchor anchor) {
		int limit = Anchor.WINDOW + 1;
		List<Batch> found = this.batches
			.subMap(new Key(anchor.log(), 0, anchor.first()), new Key(anchor.log(), 0, Long.MAX_VALUE))
			.values()
			.stream()
			.limit(limit)
			.map((one) -> (one.position() > anchor.position()) ? one
					: new Batch(one.position(), one.previous(), one.mark(), List.of()))
			.toList();
		return new Page(found, found.size() == limit);
	}

	/** Takes the positions of appends. */
	private synchronized Reservation reserve(List<Append> appends) {
		Map<Key, Batch> rows = new TreeMap<>();
		for (Append append : appends) {
			Anchor after = append.after();
			if (after.isIn(page(after)) && log(after.log()).map(SharedLog::moved).isEmpty()) {
				long previous = endOfRun(after);
				LongStream.rangeClosed(previous + 1, previous + Anchor.WINDOW)
					.mapToObj((position) -> new Key(after.log(), 0, position))
					.filter((key) -> !this.batches.containsKey(key) && !this.writing.contains(key))
					.findFirst()
					.ifPresent((key) -> rows.put(key,
							new Batch(key.position(), previous, append.mark(), append.entries())));
			}
		}
		this.writing.addAll(rows.keySet());
		return new Reservation(rows);
	}

	/** Returns the position before the first gap after an anchor. */
	private long endOfRun(Anchor after) {
		long position = after.position();
		while (this.batches.containsKey(new Key(after.log(), 0, position + 1))) {
			position++;
		}
		return position;
	}

	private void publish(SharedSnapshot snapshot) {
		Anchor anchor = snapshot.anchor();
		long stored = this.pieces.keySet().stream().filter((key) -> key.snapshot() == snapshot.id()).count();
		log(anchor.log())
			.filter((log) -> log.snapshot() == null || log.snapshot().anchor().position() < anchor.position())
			.filter((log) -> stored == snapshot.pieces())
			.filter((log) -> new LogCursor(new SharedLog(log.name(), log.id(), snapshot, null)).isIn(page(anchor)))
			.ifPresent((log) -> set(this.logs, log.name(),
					new SharedLog(log.name(), log.id(), snapshot, log.moved(), log.formatLevel())));
	}

	private boolean sweep(long log) {
		SharedSnapshot kept = log(log).map(SharedLog::snapshot).orElse(null);
		return kept != null
				&& (deleteIf(this.batches, (key, batch) -> key.log() == log && key.position() < kept.anchor().first())
						|| deleteIf(this.pieces, (key, piece) -> key.log() == log && key.snapshot() != kept.id()
								&& piece.position() <= kept.anchor().position()));
	}

	/** What happens to a statement. */
	public enum Fault {

		/** It is executed and answered. */
		NONE,

		/** It fails without an effect. An append has taken its position meanwhile. */
		ABORTED,

		/** It is executed, and its caller gets an error. */
		UNANSWERED,

		/** Its caller gets an error, and it waits for {@link #runLateStatement()}. */
		LATE

	}

	/** The way from an instance to the database. */
	@FunctionalInterface
	public interface Link {

		/** Decides the fault of the next statement. May wait, or throw an exception. */
		Fault send();

		/** Decides the fault of the next statement if it is an append. */
		default Fault sendAppend() {
			return send();
		}

		default EntryLimit entryLimit() {
			return EntryLimit.NONE;
		}

		/** Ends an append after its flush, during which others may overtake it. */
		default void flush(Runnable commit) {
			commit.run();
		}

	}

	/** The key of a batch, whose snapshot is zero, or of a piece. */
	private record Key(long log, long snapshot, long position) implements Comparable<Key> {

		private static final Comparator<Key> ORDER = Comparator.comparingLong(Key::log)
			.thenComparingLong(Key::snapshot)
			.thenComparingLong(Key::position);

		@Override
		public int compareTo(Key other) {
			return ORDER.compare(this, other);
		}

	}

	private record Piece(long position, Payload data) {
	}

	/** Appends that have their positions, and have not committed yet. */
	private final class Reservation {

		private final MemoryDatabase db = MemoryDatabase.this;

		private final int server = this.db.failOvers;

		private final Map<Key, Batch> rows;

		private volatile boolean committed;

		Reservation(Map<Key, Batch> rows) {
			this.rows = rows;
		}

		/** Reads as their transaction does, which sees them. */
		List<Page> read(List<Anchor> anchors) {
			return locked(() -> {
				List<Key> own = this.rows.keySet().stream().filter((key) -> !this.db.batches.containsKey(key)).toList();
				own.forEach((key) -> this.db.batches.put(key, this.rows.get(key)));
				List<Page> pages = anchors.stream().map(this.db::page).toList();
				own.forEach(this.db.batches::remove);
				return pages;
			});
		}

		void end(boolean commits) {
			commit(() -> {
				if (this.server == this.db.failOvers) {
					this.db.writing.removeAll(this.rows.keySet());
					if (commits) {
						this.rows.forEach((key, batch) -> set(this.db.batches, key, batch));
						this.committed = true;
					}
				}
			});
		}

	}

	private final class Client implements SharedStorage {

		private final MemoryDatabase db = MemoryDatabase.this;

		private final Link link;

		Client(Link link) {
			this.link = link;
		}

		private Fault send(Fault fault, Runnable later) {
			synchronized (this.db) {
				this.db.statements++;
				if (fault == Fault.LATE) {
					this.db.late.add(later);
				}
			}
			return fault;
		}

		private static void answer(Fault fault) {
			if (fault != Fault.NONE) {
				throw new StorageUnavailableException("The connection was lost: " + fault, null);
			}
		}

		private <T> T query(Supplier<T> query) {
			answer(send(this.link.send(), () -> {
			}));
			return locked(query);
		}

		private void change(Runnable changes) {
			Fault fault = send(this.link.send(), () -> commit(changes));
			if (fault == Fault.NONE || fault == Fault.UNANSWERED) {
				commit(changes);
			}
			answer(fault);
		}

		private boolean changeIf(BooleanSupplier changes) {
			AtomicBoolean changed = new AtomicBoolean();
			change(() -> changed.set(changes.getAsBoolean()));
			return changed.get();
		}

		@Override
		public Map<String, SharedLog> logs() {
			return query(() -> new TreeMap<>(this.db.logs));
		}

		@Override
		public void begin(long log) {
			change(() -> set(this.db.batches, new Key(log, 0, 0),
					new Batch(0, 0, Anchor.origin(log).sum(), List.of())));
		}

		@Override
		public boolean register(List<SharedLog> logs) {
			return changeIf(() -> {
				boolean free = logs.stream().noneMatch((log) -> this.db.logs.containsKey(log.name()));
				if (free) {
					logs.forEach((log) -> set(this.db.logs, log.name(), log));
				}
				return free;
			});
		}

		@Override
		public void delete(long log) {
			change(() -> {
				deleteIf(this.db.logs, (name, row) -> row.id() == log);
				deleteIf(this.db.batches, (key, row) -> key.log() == log);
				deleteIf(this.db.pieces, (key, row) -> key.log() == log);
			});
		}

		@Override
		public void markMoved(@Nullable String destination) {
			change(() -> List.copyOf(this.db.logs.values())
				.forEach((log) -> set(this.db.logs, log.name(),
						new SharedLog(log.name(), log.id(), log.snapshot(), destination, log.formatLevel()))));
		}

		@Override
		public void raiseFormatLevel(int level) {
			change(() -> List.copyOf(this.db.logs.values())
				.forEach((log) -> set(this.db.logs, log.name(), new SharedLog(log.name(), log.id(), log.snapshot(),
						log.moved(), Math.max(level, log.formatLevel())))));
		}

		@Override
		public EntryLimit entryLimit() {
			return this.link.entryLimit();
		}

		@Override
		public void append(List<Append> batches) {
			appendAndRead(batches, List.of());
		}

		/** Reads before the commit, as on PostgreSQL. */
		@Override
		public List<Page> appendAndRead(List<Append> batches, List<Anchor> anchors) {
			Fault fault = send(this.link.sendAppend(), () -> reserve(batches).end(true));
			List<Page> pages = List.of();
			if (fault != Fault.LATE) {
				Reservation reserved = reserve(batches);
				pages = reserved.read(anchors);
				this.link.flush(() -> reserved.end(fault != Fault.ABORTED));
				// A server that has failed confirms nothing.
				answer(reserved.committed ? Fault.NONE : Fault.ABORTED);
			}
			answer(fault);
			return pages;
		}

		@Override
		public List<Page> read(List<Anchor> anchors) {
			return query(() -> anchors.stream().map(this.db::page).toList());
		}

		@Override
		public void writePiece(SharedSnapshot snapshot, long offset, Payload data) {
			change(() -> set(this.db.pieces, new Key(snapshot.anchor().log(), snapshot.id(), offset),
					new Piece(snapshot.anchor().position(), data)));
		}

		@Override
		public @Nullable Payload readPiece(SharedSnapshot snapshot, long offset) {
			Key key = new Key(snapshot.anchor().log(), snapshot.id(), offset);
			return query(() -> Optional.ofNullable(this.db.pieces.get(key))).map(Piece::data).orElse(null);
		}

		@Override
		public void publish(SharedSnapshot snapshot) {
			change(() -> this.db.publish(snapshot));
		}

		@Override
		public boolean sweep(long log) {
			return changeIf(() -> this.db.sweep(log));
		}

		@Override
		public void renew(NodeId instance, String name, Map<String, String> facts) {
			change(() -> {
				long now = this.db.clock.getAsLong();
				Instance before = this.db.instances.get(instance);
				set(this.db.instances, instance,
						new Instance(instance, name, (before != null) ? before.started() : now, now, now, facts));
			});
		}

		@Override
		public List<Instance> instances() {
			return query(() -> this.db.instances.values()
				.stream()
				.sorted(Comparator.comparingLong(Instance::started))
				.map((one) -> new Instance(one.id(), one.name(), one.started(), one.renewed(),
						this.db.clock.getAsLong(), one.facts()))
				.toList());
		}

		@Override
		public void remove(NodeId instance) {
			change(() -> set(this.db.instances, instance, null));
		}

		@Override
		public void close() {
		}

	}

}
