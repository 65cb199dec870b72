package io.omnipaxos.autoconfigure;

import java.lang.management.ManagementFactory;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.ObjIntConsumer;
import java.util.function.Supplier;

import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.autoconfigure.internal.ProcessExit;
import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.internal.inspect.LogTicks;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks for failures of a node that a restart cures, and ends its process. It has its own
 * thread, because the scheduler of the node may be what has failed.
 */
final class FailureWatch extends Lookout implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(FailureWatch.class);

	/** Looks are counted instead of seconds, because a process may be paused. */
	private static final int LOOKS_WITHOUT_TICKS = 30;

	private static final List<String> HEAP_FLAGS = List.of("-XX:+ExitOnOutOfMemoryError",
			"-XX:+CrashOnOutOfMemoryError");

	/** The exit status in the mode {@code database}. */
	private static final int FAILURE = 1;

	private final ScheduledExecutorService thread;

	private final ClusterMode mode;

	private final Supplier<OmniPaxosNode> storingNode;

	private final BooleanSupplier closedH2;

	private final @Nullable ObjIntConsumer<String> exit;

	private long ticks;

	private int looksWithoutTicks;

	/**
	 * Creates a watch.
	 * @param storingNode returns the node of this process that has the storage, if any
	 * @param exit takes the reason and the exit status, once. With {@code null}, nothing
	 * is watched
	 */
	FailureWatch(ScheduledExecutorService thread, ClusterMode mode, Supplier<OmniPaxosNode> storingNode,
			BooleanSupplier closedH2, @Nullable ObjIntConsumer<String> exit) {
		super(thread, storingNode.get().tolerance().dividedBy(3));
		this.thread = thread;
		this.mode = mode;
		this.storingNode = storingNode;
		this.closedH2 = closedH2;
		this.exit = exit;
	}

	@Override
	public void start() {
		if (this.exit == null) {
			return;
		}
		if (this.mode != ClusterMode.DATABASE && !this.storingNode.get().isInMemory()
				&& Collections.disjoint(ManagementFactory.getRuntimeMXBean().getInputArguments(), HEAP_FLAGS)) {
			logger.warn("A full heap can end threads of the web server without ending the process, although '{}' is"
					+ " set. Start the JVM with {}", ProcessExit.PROPERTY, HEAP_FLAGS.get(0));
		}
		super.start();
	}

	@Override
	protected void look() {
		if (this.exit == null) {
			return;
		}
		OmniPaxosNode node = this.storingNode.get();
		// An instance in this mode has no data, so it can start again after any failure.
		boolean shared = this.mode == ClusterMode.DATABASE;
		Optional<String> reason = shared ? stoppedLog(failuresOf(node)) : curableFailure(node);
		// A shutdown may have closed the database since this look has begun.
		if (reason.isPresent() && isRunning()) {
			stop();
			this.exit.accept(reason.get(), shared ? FAILURE : ProcessExit.TEMPORARY_FAILURE);
		}
	}

	private Optional<String> curableFailure(OmniPaxosNode node) {
		Map<String, Throwable> failures = failuresOf(node);
		// A node in memory would lose its copy, which may be the last one.
		if (node.isInMemory() || !failures.values().stream().allMatch(FailureWatch::isCuredByRestart)) {
			return Optional.empty();
		}
		return stoppedLog(failures).or(() -> endedTicks(node))
			.or(() -> Optional.of("H2 has closed its database").filter((text) -> this.closedH2.getAsBoolean()));
	}

	private static Optional<String> stoppedLog(Map<String, Throwable> failures) {
		return failures.keySet().stream().findFirst().map("its log %s has stopped"::formatted);
	}

	private static Map<String, Throwable> failuresOf(OmniPaxosNode node) {
		Map<String, Throwable> failures = new LinkedHashMap<>();
		for (ReplicatedLog<?> log : node.logs()) {
			Optional.ofNullable(node.failure(log.name())).ifPresent((failure) -> failures.put(log.name(), failure));
		}
		return failures;
	}

	/** The others need a person, and health has to tell that person why. */
	private static boolean isCuredByRestart(Throwable failure) {
		return !(failure instanceof LogDivergedException || failure instanceof StorageDamagedException);
	}

	private Optional<String> endedTicks(OmniPaxosNode node) {
		long before = this.ticks;
		this.ticks = LogTicks.givenTo(node);
		this.looksWithoutTicks = (this.ticks > 0 && this.ticks == before) ? this.looksWithoutTicks + 1 : 0;
		return Optional.of("its scheduler runs no ticks")
			.filter((reason) -> this.looksWithoutTicks >= LOOKS_WITHOUT_TICKS);
	}

	@Override
	public void close() {
		this.thread.shutdown();
	}

}
