package io.omnipaxos.node.state;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.storage.StorageUnavailableException;
import io.omnipaxos.node.EntryType.SnapshotType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.log.Pieces;
import io.omnipaxos.node.internal.log.StateKeeper;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the snapshots of a state on one node.
 * <p>
 * A plain object can't be written while commands change it. So for a state of the
 * application, a second copy is made from the last snapshot and the commands since,
 * written, and discarded. That also shows whether its commands are deterministic. Other
 * states are written between two commands, which wait meanwhile: those whose copy does
 * not fit into the heap, small ones except once a minute, and those of the library except
 * for their large maps. A state with its own store can be captured, and needs neither.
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

	private static final int PIECE_BYTES = 1 << 20;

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

	private static final long UNLIMITED = Long.MAX_VALUE;

	private static final String OF_LIBRARY = "omnipaxos.";

	private final StateImage<S> image;

	private volatile @Nullable Source<S> source;

	/** Size of the state in the last snapshot, without the additional data. */
	private long lastSizeOfState;

	private boolean lackedCopy;

	/**
	 * Time of the last snapshot that was created from commands. For the thread that
	 * creates them.
	 */
	private long madeOfCommandsAt = System.nanoTime();

	/** The snapshot of another node, until the log asks for it. */
	private final AtomicReference<@Nullable State> offered = new AtomicReference<>();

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
		Source<S> from = this.source;
		return Math.max(MIN_COMMANDS,
				(from != null) ? from.state().progress().lastSnapshotSize() / BYTES_PER_COMMAND : 0);
	}

	@Override
	public @Nullable Progress progress() {
		Source<S> from = this.source;
		return (from != null && from.state().trouble() == null)
				? from.state().progress().at(from.state().subscribed().position(), this.image.isPlain()) : null;
	}

	@Override
	public void offer(State other) {
		State unused = this.offered.getAndSet(other);
		if (unused != null) {
			unused.snapshot().release();
		}
	}

	@Override
	public void keepResults(Duration time) {
		this.image
			.writeResultsSince(() -> Objects.requireNonNull(this.source).state().progress().now() - time.toMillis());
	}

	@Override
	public void keepHistory(String log, @Nullable Duration ofApplication, Duration ofLibrary) {
		Duration events = this.image.hasFewEvents() ? ofLibrary : null;
		this.image.history().retention(log.startsWith(OF_LIBRARY) ? events : ofApplication);
	}

	@Override
	public CompletableFuture<?> appendBlank() {
		return Objects.requireNonNull(this.source).log().append(StateEntryCodec.encode(new Comparison()));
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
		Source<S> from = Objects.requireNonNull(this.source,
				"No node uses this state: StateType.on(node) was not called");
		if (this.sizeAtStop > 0) {
			return writtenSoon(index, from, new SnapshotWriter<>(from.state(), this.image, scratch));
		}
		// A node that has just started first has to create a state for waiting callers.
		from.state().at(index, from.state().progress()::eraseForSnapshot).join();
		State state = from.state()
			.progress()
			.noting(() -> offeredAt(index).orElseGet(() -> ownStateAt(index, from, scratch)));
		this.lastSizeOfState = StateImage.lengthOfState(state.snapshot());
		return state;
	}

	private Optional<State> offeredAt(long index) {
		State other = this.offered.getAndSet(null);
		if (other != null && other.index() != index) {
			other.snapshot().release();
			return Optional.empty();
		}
		return Optional.ofNullable(other);
	}

	private State ownStateAt(long index, Source<S> from, @Nullable Path scratch) {
		from.comparisons().awaitFirst();
		if (from.comparisons().current() != null) {
			// Another node might receive it instead of commands, and make it that of the
			// majority.
			throw new IllegalStateException(
					("State %s differs from the majority: the log keeps its commands until this node has the"
							+ " state of the others")
						.formatted(from.log().name()));
		}
		return this.image.isPlain() ? plainStateAt(index, from, new SnapshotWriter<>(from.state(), this.image, scratch))
				: capturedAt(index, from, scratch);
	}

	boolean hasRoomForCopy() {
		DefaultReplicatedLog<?> log = Objects.requireNonNull(this.source).log();
		return log.room().fitsCopyOf(log.name());
	}

	/**
	 * Returns whether a state of the application is too large to be checked by a copy.
	 */
	static boolean lacksCopy(DefaultReplicatedLog<?> log) {
		return !log.name().startsWith(OF_LIBRARY) && !log.room().fitsCopyOf(log.name());
	}

	private State plainStateAt(long index, Source<S> from, SnapshotWriter<S> writer) {
		boolean lacking = lacksCopy(from.log());
		if (lacking && !this.lackedCopy) {
			logger.warn(
					"The heap has no room for a copy of the state {}. So its commands wait during each"
							+ " snapshot, and are checked for determinism only against other instances, and at a start."
							+ " A larger heap ends that, with a higher 'omnipaxos.state.max-size' if that is set",
					from.log().name());
		}
		this.lackedCopy = lacking;
		if (lacking || from.log().name().startsWith(OF_LIBRARY)) {
			return writer.ofState(index, UNLIMITED, UNLIMITED);
		}
		if (this.lastSizeOfState <= SMALL && System.nanoTime() - this.madeOfCommandsAt < REST_NANOS) {
			try {
				return writer.ofState(index, SMALL, UNLIMITED);
			}
			catch (CompletionException ex) {
				if (!(ex.getCause() instanceof Pieces.FullException)) {
					throw ex;
				}
				// The state has turned out to be large.
			}
		}
		this.madeOfCommandsAt = System.nanoTime();
		return madeOfCommands(index, from, writer);
	}

	private State writtenSoon(long index, Source<S> from, SnapshotWriter<S> writer) {
		if (!isSoonWritten(from)) {
			throw new IllegalStateException("State %s can't be copied quickly".formatted(from.log().name()));
		}
		return writer.ofState(index, this.sizeAtStop, this.sizeAtStop);
	}

	private State capturedAt(long index, Source<S> from, @Nullable Path scratch) {
		CapturedState captured = from.state().at(index, this.image::capture).join();
		return new State(captured.next(), captured.write(() -> new Pieces(UNLIMITED, scratch, true)));
	}

	private State madeOfCommands(long index, Source<S> from, SnapshotWriter<S> writer) {
		SnapshotWriter.Held copy;
		try {
			copy = copyWritten(index, from, writer);
		}
		catch (NotAsItWasException ex) {
			logger.warn("{}. The snapshot is written from the state itself, and commands have to wait",
					ex.getMessage());
			return writer.ofState(index, UNLIMITED, UNLIMITED);
		}
		if (copy != null && !givesWayToStop(from)) {
			return writer.finish(copy, UNLIMITED);
		}
		if (copy != null) {
			copy.written().release();
		}
		return writtenSoon(index, from, writer);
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
	private SnapshotWriter.@Nullable Held copyWritten(long index, Source<S> from, SnapshotWriter<S> writer) {
		StateMachine<S> copy = stored(from.log());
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
		from.state().awaitApplied(copy.next());
		from.state().progress().erase(copy);
		return writer.hold(copy, UNLIMITED);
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
				StateMachine<S> copy = advance(stored(from.log()), index);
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
				.read(copy.next(), Math.min(index, copy.next() + PIECE), PIECE_BYTES)
				.orElseThrow(LogCutException::new);
			for (LogEntry<byte[]> element : piece) {
				take(element, copy, comparison);
			}
		}
	}

	/** Returns the state of the last snapshot, or the initial one. */
	private StateMachine<S> stored(DefaultReplicatedLog<byte[]> log) {
		try {
			return log.openSnapshot()
				.map((snapshot) -> this.image.readStored(snapshot, UnaryOperator.identity()))
				.orElseGet(this.image::begin);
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
					+ " deterministic, or uses data outside of the state's fields. CommandCheck finds such commands in a test");
		}

	}

}
