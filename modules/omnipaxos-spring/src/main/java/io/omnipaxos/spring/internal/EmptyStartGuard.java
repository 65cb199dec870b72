package io.omnipaxos.spring.internal;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.health.internal.Writes;
import io.omnipaxos.spring.internal.PositionWatch.Finding;
import io.omnipaxos.spring.internal.PositionWatch.Objection;
import io.omnipaxos.spring.internal.PositionWatch.Sign;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node from taking writes while the database shows that another cluster of its
 * name has, or had, the data. The sign is the position of a projection in another log.
 * Writes wait from the start until each position was compared with its log.
 * <p>
 * The database is the only memory of this: when an operator accepts the empty start, the
 * positions are cleared, and every node finds that at its next check. Thread-safe.
 */
public final class EmptyStartGuard {

	private static final Logger logger = LoggerFactory.getLogger(EmptyStartGuard.class);

	private static final Duration WHILE_UNKNOWN = Duration.ofMillis(50);

	private static final Duration WHILE_REFUSING = Duration.ofSeconds(1);

	private static final Duration WHILE_NO_SIGN = Duration.ofSeconds(3);

	/** A projection reports it if another cluster takes a position later. */
	private static final Duration WHILE_OWN = Duration.ofDays(1);

	/** The logs of a node that starts become comparable one after the other. */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final Origin origin;

	private volatile @Nullable Checks checks;

	public EmptyStartGuard(OmniPaxosNode node, NodeHealth health, Origin origin) {
		this.node = node;
		this.health = health;
		this.origin = origin;
	}

	public Origin origin() {
		return this.origin;
	}

	/** Begins to check positions. To be called before the node is started. */
	public synchronized void start(List<? extends PositionWatch> positions) {
		if (positions.isEmpty() || !this.origin.isChecked()) {
			return;
		}
		if (this.origin.inMemory() && this.origin.acceptsEmptyStart()) {
			logger.warn("When all nodes have stopped, this cluster starts empty, and @StartOver deletes the rows of its"
					+ " projections. In production, remove 'omnipaxos.projections.accept-empty-start'");
		}
		this.node.logs().forEach(Writes::hold);
		Checks started = new Checks(positions);
		this.checks = started;
		DaemonThread.of(started, "omnipaxos-positions").start();
	}

	/** Ends the checks. Writes stay as they are. */
	public synchronized void stop() {
		Checks ending = this.checks;
		this.checks = null;
		if (ending != null) {
			ending.wanted.release();
		}
	}

	/** Has all positions checked now. */
	public void checkAgain() {
		Checks running = this.checks;
		if (running != null) {
			running.wanted.release();
		}
	}

	/**
	 * Returns whether a log takes writes, after another look at doubtful positions. Waits
	 * some seconds if that is not known yet.
	 */
	public boolean allowsWrites(ReplicatedLog<?> log) {
		Checks running = this.checks;
		try {
			return (running != null) ? running.allowsWrites(log) : !this.origin.isChecked();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
	}

	/**
	 * Clears the positions of other clusters, so that the projections start over.
	 * @return whether there were any
	 */
	public boolean acceptEmptyStart() {
		Checks running = this.checks;
		if (running == null) {
			return false;
		}
		boolean found = false;
		for (PositionWatch position : running.positions) {
			found |= position.forget();
		}
		running.check(true);
		return found;
	}

	/**
	 * Where the logs of this node are.
	 *
	 * @param place names the machine, and the place on it, for operators. If logs that
	 * are not in memory start empty in the same place, their files were deleted on
	 * purpose
	 * @param inMemory whether the logs are lost when all nodes stop
	 * @param isAmbiguous whether the place may be empty by accident all the same: a pod
	 * keeps its name and paths without its volume, and no place says which database
	 * @param acceptsEmptyStart whether logs in memory may start empty in any case
	 */
	public record Origin(Supplier<String> place, boolean inMemory, boolean isAmbiguous, boolean acceptsEmptyStart) {

		/** The place of every test. Its rows are not worth keeping. */
		public static final String IN_TEST = "in a test";

		/** A test that starts over in any case, and only records that it is one. */
		public static final Origin UNCHECKED_TEST = new Origin(() -> IN_TEST, true, false, true);

		/** Returns whether positions are compared with the logs. */
		public boolean isChecked() {
			return !equals(UNCHECKED_TEST);
		}

	}

	/** The checks between a start and a stop. */
	private final class Checks implements Runnable {

		private final List<PositionWatch> positions;

		private final Map<PositionWatch, Finding> findings = new LinkedHashMap<>();

		private final Semaphore wanted = new Semaphore(0);

		/** Names of the logs whose writes wait. */
		private final Set<String> held = new HashSet<>();

		private @Nullable HealthReason refusal;

		Checks(List<? extends PositionWatch> positions) {
			this.positions = List.copyOf(positions);
			positions.forEach((position) -> this.findings.put(position, Sign.UNKNOWN));
		}

		@Override
		public void run() {
			boolean all = true;
			while (isCurrent()) {
				try {
					all = this.wanted.tryAcquire(check(all).toMillis(), TimeUnit.MILLISECONDS);
					this.wanted.drainPermits();
				}
				// Otherwise writes could wait permanently.
				catch (InterruptedException | RuntimeException | Error ex) {
					logger.error("Can't check the positions of the projections, and try again", ex);
					LockSupport.parkNanos(WHILE_REFUSING.toNanos());
				}
			}
		}

		synchronized boolean allowsWrites(ReplicatedLog<?> log) throws InterruptedException {
			check(false);
			long end = System.nanoTime() + PATIENCE.toNanos();
			while (isCurrent() && this.held.contains(log.name()) && System.nanoTime() - end < 0) {
				wait(WHILE_UNKNOWN.toMillis());
				check(false);
			}
			return isCurrent() && this.refusal == null && !this.held.contains(log.name());
		}

		private boolean isCurrent() {
			return equals(EmptyStartGuard.this.checks);
		}

		/** Returns the time until the next check. */
		synchronized Duration check(boolean all) {
			// While a cluster is being found, the other positions need not be read often.
			boolean urgent = this.findings.containsValue(Sign.UNKNOWN) && this.refusal == null;
			this.findings
				.replaceAll((position, before) -> (all || before == Sign.UNKNOWN || (!urgent && before != Sign.OWN))
						? position.check(before) : before);
			if (isCurrent()) {
				apply();
			}
			Collection<Finding> found = this.findings.values();
			if (this.refusal != null) {
				return WHILE_REFUSING;
			}
			if (found.contains(Sign.UNKNOWN)) {
				return WHILE_UNKNOWN;
			}
			return found.contains(Sign.NONE) ? WHILE_NO_SIGN : WHILE_OWN;
		}

		private void apply() {
			HealthReason reason = this.findings.values()
				.stream()
				.filter(Objection.class::isInstance)
				.map((finding) -> ((Objection) finding).reason())
				.findFirst()
				.orElse(null);
			report(reason);
			List<String> unknown = this.positions.stream()
				.filter((position) -> this.findings.get(position) == Sign.UNKNOWN)
				.map((position) -> position.log().name())
				.toList();
			Collection<ReplicatedLog<?>> logs = EmptyStartGuard.this.node.logs();
			boolean mayBeNew = logs.stream().anyMatch((log) -> unknown.contains(log.name()) && !waitsForUpgrade(log));
			this.held.clear();
			for (ReplicatedLog<?> log : logs) {
				if (reason != null) {
					Writes.refuse(log, reason);
				}
				else if (mayBeNew || unknown.contains(log.name())) {
					Writes.hold(log);
					this.held.add(log.name());
				}
				else {
					Writes.allow(log);
				}
			}
		}

		/**
		 * Such a log has no leader until a release is on most nodes, and the other logs
		 * have to work meanwhile. No other log is up while its writes wait.
		 */
		private boolean waitsForUpgrade(ReplicatedLog<?> log) {
			HealthReason reason = EmptyStartGuard.this.health.reason(log);
			return EmptyStartGuard.this.node.isAwaited(log.name()) || (reason != null && !reason.code().isDown());
		}

		private void report(@Nullable HealthReason reason) {
			if (Objects.equals(reason, this.refusal)) {
				return;
			}
			this.refusal = reason;
			if (reason != null) {
				logger.error("This node takes no writes. {}", reason.text());
			}
			else {
				logger.info("No position of a projection belongs to another cluster any more. This node takes writes");
			}
		}

	}

}
