package io.omnipaxos.node.state;

import java.lang.ref.SoftReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.EntryType.SnapshotType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.DaemonThread;
import io.omnipaxos.node.internal.log.StateKeeper;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Comparison;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots of a state on one node.
 * <p>
 * A plain object can't be written while commands change it. So a second copy is made from
 * the last snapshot and the commands since, written, and discarded. If a state can't be
 * read back as it was written, this is detected before any command is dropped from the
 * log. A small state is usually written between two commands instead, which avoids
 * applying each of them twice: at most once a minute its snapshot is made from commands.
 * A state with its own store can be captured, and needs no second copy.
 * <p>
 * If the copy differs from the state at the same index, a command is not deterministic.
 * Then the state itself is written, however large it is: callers have received answers
 * from it, and otherwise the log could never be trimmed.
 *
 * @param <S> type of the state
 */
final class StateSnapshots<S> implements StateKeeper<byte[], byte[]> {

	private static final Logger logger = LoggerFactory.getLogger(StateSnapshots.class);

	/** Number of entries to read at once. */
	private static final int PIECE = 256;

	private static final long MIN_COMMANDS = 100_000;

	/**
	 * A large state is written less often, so that this takes no more time than the
	 * commands.
	 */
	private static final long BYTES_PER_COMMAND = 64;

	/** Bytes that can be written in about a millisecond, for which commands may wait. */
	private static final int SMALL = 256 << 10;

	/**
	 * Minimum interval between two snapshots of a small state that are created from
	 * commands.
	 */
	private static final long REST_NANOS = Duration.ofMinutes(1).toNanos();

	private static final int MAX_ARRAY = Integer.MAX_VALUE - 8;

	private final StateImage<S> image;

	private volatile @Nullable Source<S> source;

	/** Zero until there was one. */
	private volatile long lastSize;

	/** Size of the state in it, without the additional data. */
	private long lastSizeOfState;

	/** Why the last snapshot has failed. */
	private volatile @Nullable String failure;

	/**
	 * Time of the last snapshot that was created from commands. For the thread that
	 * creates them.
	 */
	private long madeOfCommandsAt = System.nanoTime();

	/**
	 * State that was read back from the last snapshot. The next snapshot continues from
	 * it, as long as the heap has room for it: recreating millions of objects keeps the
	 * garbage collector busy.
	 */
	private final AtomicReference<@Nullable SoftReference<StateMachine<S>>> readBack = new AtomicReference<>();

	/** Maximum size of a snapshot while the node stops, and zero until then. */
	private volatile int sizeAtStop;

	StateSnapshots(StateImage<S> image) {
		this.image = image;
	}

	StateImage<S> image() {
		return this.image;
	}

	/** Returns the state of a log, if there is one. */
	static Stream<Replicated<?>> statesOf(ReplicatedLog<?> log) {
		SnapshotType<?, ?> snapshots = (log instanceof DefaultReplicatedLog<?> own) ? own.type().snapshots() : null;
		Source<?> from = (snapshots != null && snapshots.snapshotter() instanceof StateSnapshots<?> taken)
				? taken.source : null;
		return (from != null) ? Stream.of(from.state()) : Stream.empty();
	}

	/** Sets the state and its log. */
	void serve(LiveState<S> state, DefaultReplicatedLog<byte[]> log, Comparisons comparisons) {
		this.source = new Source<>(state, log, comparisons);
	}

	/** Returns the number of entries until the next snapshot. */
	@Override
	public long every() {
		return Math.max(MIN_COMMANDS, this.lastSize / BYTES_PER_COMMAND);
	}

	@Override
	public boolean hurry(int maxBytes) {
		this.sizeAtStop = maxBytes;
		Source<S> from = this.source;
		return from != null && isSoonWritten(from);
	}

	/** No peer can answer a comparison while the node stops. */
	private boolean isSoonWritten(Source<S> from) {
		return this.image.isPlain() && from.comparisons().isAgreedOn();
	}

	@Override
	public State stateAt(long index, @Nullable Path scratch) {
		try {
			State state = newStateAt(index, scratch);
			this.failure = null;
			return state;
		}
		catch (RuntimeException ex) {
			Throwable cause = (ex instanceof CompletionException && ex.getCause() != null) ? ex.getCause() : ex;
			this.failure = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
			throw ex;
		}
	}

	/**
	 * Returns why the log has at least twice its intended length, or {@code null} if it
	 * is shorter, or snapshots work.
	 */
	@Nullable String problem(DefaultReplicatedLog<?> log) {
		String reason = this.failure;
		long length = log.indexes().decided() - log.indexes().compacted();
		return (reason != null && length / 2 >= log.snapshotEvery())
				? "Snapshots fail, so the log keeps growing, and has %s entries: %s".formatted(length, reason) : null;
	}

	private State newStateAt(long index, @Nullable Path scratch) {
		Source<S> from = Objects.requireNonNull(this.source,
				"No node uses this state: StateType.on(node) was not called");
		if (this.sizeAtStop > 0) {
			return writtenSoon(index, from);
		}
		// A node that has just started first has to create a state for waiting callers.
		from.state().awaitApplied(index);
		from.comparisons().awaitFirst();
		if (from.comparisons().current() != null) {
			// Another node might receive it instead of commands, and make it that of the
			// majority.
			throw new IllegalStateException(
					("State %s differs from the majority: the log keeps its commands until this node has the"
							+ " state of the others")
						.formatted(from.log().name()));
		}
		State state = this.image.isPlain() ? plainStateAt(index, from) : capturedAt(index, from, scratch);
		this.lastSize = state.snapshot().size();
		this.lastSizeOfState = StateImage.lengthOfState(state.snapshot());
		return state;
	}

	private State plainStateAt(long index, Source<S> from) {
		if (this.lastSizeOfState <= SMALL && System.nanoTime() - this.madeOfCommandsAt < REST_NANOS) {
			try {
				return checked(written(index, SMALL, MAX_ARRAY, from), from);
			}
			catch (CompletionException ex) {
				if (!(ex.getCause() instanceof Pieces.FullException)) {
					throw ex;
				}
				// The state has turned out to be large.
			}
		}
		this.madeOfCommandsAt = System.nanoTime();
		return madeOfCommands(index, from);
	}

	private State writtenSoon(long index, Source<S> from) {
		if (!isSoonWritten(from)) {
			throw new IllegalStateException("State %s can't be copied quickly".formatted(from.log().name()));
		}
		// Makes room for the copy that checks the snapshot.
		this.readBack.set(null);
		return checked(written(index, this.sizeAtStop, this.sizeAtStop, from), from);
	}

	private State capturedAt(long index, Source<S> from, @Nullable Path scratch) {
		CapturedState captured = from.state().at(index, this.image::capture).join();
		return new State(captured.next(), ScratchSnapshot.of(captured, scratch));
	}

	private State madeOfCommands(long index, Source<S> from) {
		Written copy;
		try {
			copy = copyWritten(index, from);
		}
		catch (NotAsItWasException ex) {
			logger.warn("{} The snapshot is written from the state itself, and commands have to wait", ex.getMessage());
			return checked(written(index, MAX_ARRAY, MAX_ARRAY, from), from);
		}
		return (copy == null || givesWayToStop(from)) ? writtenSoon(index, from) : checked(copy, from);
	}

	/**
	 * A stop has time for only one snapshot of a large state. So the one in progress has
	 * to contain all commands, or the one of the stop would follow it.
	 */
	private boolean givesWayToStop(Source<S> from) {
		return this.sizeAtStop > 0 && isSoonWritten(from);
	}

	/**
	 * Writes a copy of the state. The copy is discarded before another one is made to
	 * check what was written. If the copy is ahead of the state, this waits for the
	 * state: commands that it has not applied yet must stay in the log.
	 * @return {@code null} if the node has begun to stop
	 */
	private @Nullable Written copyWritten(long index, Source<S> from) {
		StateMachine<S> copy = last(from.log());
		while (copy.next() < index) {
			if (givesWayToStop(from)) {
				return null;
			}
			advance(copy, Math.min(index, copy.next() + PIECE), from, (compared) -> {
				if (!from.comparisons().isAsItWas(compared, () -> this.image.digest(copy))) {
					throw new NotAsItWasException(from.log().name(), compared);
				}
			});
		}
		Written written = new Written(copy.next(), this.image.capture(copy).write(), this.image.digest(copy));
		from.state().awaitApplied(written.next());
		return written;
	}

	/**
	 * Writes the state between two commands, and then its additional data while further
	 * commands are applied.
	 * @param limitOfState maximum size of the state in bytes
	 * @param limit maximum total size in bytes
	 */
	private Written written(long index, int limitOfState, int limit, Source<S> from) {
		Held held = from.state()
			.at(index,
					(machine) -> new Held(this.image.capture(machine).withStateWritten(limitOfState),
							this.image.digest(machine)))
			.join();
		return new Written(held.captured().next(), held.captured().write(limit), held.digest());
	}

	/**
	 * Checks that the state can be read back, because the snapshot replaces the commands.
	 */
	private State checked(Written written, Source<S> from) {
		StateMachine<S> back = this.image.read(written.image().open());
		if (!this.image.digest(back).equals(written.digest())) {
			throw new IllegalStateException("State %s can't be restored from its snapshot as it was at index %s"
				.formatted(from.log().name(), written.next()));
		}
		this.readBack.set(new SoftReference<>(back));
		return new State(written.next(), written.image());
	}

	/**
	 * Creates a second copy of the state, with everything that was answered on any node.
	 */
	CompletableFuture<StateCopy<S>> copyBeside() {
		if (!this.image.isPlain()) {
			return CompletableFuture.failedFuture(new UnsupportedOperationException(
					"This state has its own store, which only has one state at a time, so it can't be copied"));
		}
		Source<S> from = Objects.requireNonNull(this.source);
		return CompletableFuture.supplyAsync(() -> copy(from),
				(task) -> DaemonThread.of(task, "omnipaxos-copy-" + from.log().name()).start());
	}

	private StateCopy<S> copy(Source<S> from) {
		for (int attempt = 1;; attempt++) {
			long index = from.log().readBarrier().join();
			from.state().awaitApplied(index);
			try {
				StateMachine<S> copy = advance(last(from.log()), index);
				return new StateCopy<>(copy.next(), copy.state());
			}
			catch (LogCutException ex) {
				// There is a newer snapshot from which to continue.
				if (attempt == StateTransfer.ATTEMPTS) {
					throw ex;
				}
			}
		}
	}

	/** Applies the next entries of the log to a second copy. */
	StateMachine<S> advance(StateMachine<S> copy, long index) {
		advance(copy, index, Objects.requireNonNull(this.source), (compared) -> {
		});
		return copy;
	}

	private void advance(StateMachine<S> copy, long index, Source<S> from, LongConsumer comparison) {
		while (copy.next() < index) {
			List<LogEntry<byte[]>> piece = from.log()
				.read(copy.next(), Math.min(index, copy.next() + PIECE))
				.orElseThrow(LogCutException::new);
			for (LogEntry<byte[]> element : piece) {
				take(element, copy, comparison);
			}
		}
	}

	/** Returns the state of the last snapshot, or the initial one. */
	private StateMachine<S> last(DefaultReplicatedLog<byte[]> log) {
		SoftReference<StateMachine<S>> kept = this.readBack.getAndSet(null);
		StateMachine<S> back = (kept != null) ? kept.get() : null;
		return (back != null && back.next() >= log.indexes().compacted()) ? back : stored(log);
	}

	private StateMachine<S> stored(DefaultReplicatedLog<byte[]> log) {
		try {
			return log.openSnapshot().map(this.image::readStored).orElseGet(this.image::begin);
		}
		catch (StorageUnavailableException ex) {
			throw new LogCutException(ex);
		}
	}

	/**
	 * Recreates the state at an index, from the snapshot at the beginning of the log. The
	 * next snapshot starts from there, too.
	 */
	StateMachine<S> makeAnew(long index) {
		this.readBack.set(null);
		return advance(stored(Objects.requireNonNull(this.source).log()), index);
	}

	private void take(LogEntry<byte[]> element, StateMachine<S> copy, LongConsumer comparison) {
		if (element instanceof LogEntry.Decided<byte[]> decided) {
			StateEntry entry = StateEntryCodec.decode(decided.value());
			copy.apply(decided.index(), entry);
			if (entry instanceof Comparison) {
				comparison.accept(decided.index());
			}
		}
		else if (element instanceof LogEntry.StopSign<byte[]> stopSign) {
			copy.pass(stopSign.index());
		}
		else {
			throw new LogCutException();
		}
	}

	/**
	 * A captured state that is only partly written.
	 *
	 * @param captured the state and its additional data
	 * @param digest digest of the state
	 */
	private record Held(CapturedState captured, OptionalLong digest) {
	}

	/**
	 * A written state.
	 *
	 * @param next index of the next entry
	 * @param image the state in the form of a snapshot
	 * @param digest digest of the state
	 */
	record Written(long next, Pieces image, OptionalLong digest) {
	}

	/**
	 * The source of the snapshots.
	 *
	 * @param state the state
	 * @param log its log
	 * @param comparisons digests of the state
	 * @param <S> type of the state
	 */
	private record Source<S>(LiveState<S> state, DefaultReplicatedLog<byte[]> log, Comparisons comparisons) {
	}

	/** A snapshot has replaced the entries that should be read. */
	static final class LogCutException extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		LogCutException() {
			this(null);
		}

		LogCutException(@Nullable Throwable cause) {
			super("The log starts at another index now", cause);
		}

	}

	/** The same commands have resulted in another state. */
	private static final class NotAsItWasException extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		NotAsItWasException(String log, long index) {
			super("State %s, rebuilt from its last snapshot, differs from the one at index %s: a command is not"
				.formatted(log, index)
					+ " deterministic, or uses data outside of the state's fields. CommandCheck finds such commands in a test.");
		}

	}

}
