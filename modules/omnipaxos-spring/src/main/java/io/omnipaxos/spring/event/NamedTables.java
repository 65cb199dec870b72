package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.spring.event.Build.Phase;
import io.omnipaxos.spring.internal.tables.ComparedProjection;
import io.omnipaxos.spring.internal.tables.Comparison;
import io.omnipaxos.spring.internal.tables.Comparison.Difference;
import io.omnipaxos.spring.internal.tables.Digests;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides whether the tables that a projection names may answer queries. Thread-safe. */
final class NamedTables implements ComparedProjection {

	private static final Logger logger = LoggerFactory.getLogger(NamedTables.class);

	/** A projection that is further behind would keep a round open for long. */
	private static final long MAX_LAG = 20_000;

	/** Lets the queries run whose {@code catchUp} has just returned. */
	private static final Duration DRAIN = Duration.ofSeconds(1);

	private final Projection settings;

	private final RunningProjection running;

	private final Builds builds;

	private final TableReader reader;

	private final LongFunction<String> nodeNames;

	private final FirstCatchUp firstCatchUp = new FirstCatchUp(System::nanoTime);

	/** Columns and sequences that get other values in a rebuild. */
	private final List<String> varying;

	private volatile Findings findings = Findings.NONE;

	/** The generation of the tables when this node joined its last round. */
	private volatile int compared;

	private volatile boolean draining;

	private volatile CompletableFuture<Void> rebuilt = new CompletableFuture<>();

	NamedTables(Projection settings, RunningProjection running, Builds builds, OmniPaxosNode node) {
		this.settings = settings;
		this.running = running;
		this.builds = builds;
		this.varying = builds.schema().varyingValues();
		this.reader = new TableReader(running, List.of(settings.tables()));
		this.nodeNames = (pid) -> node.nameOf(new NodeId(pid));
	}

	@Override
	public String name() {
		return this.settings.name();
	}

	@Override
	public List<String> tables() {
		return List.of(this.settings.tables());
	}

	@Override
	public ReplicatedLog<?> log() {
		return this.running.source().log();
	}

	@Override
	public @Nullable String obstacle() {
		if (this.running.isStopped() || !log().status().connectivity().leader()) {
			return "it starts, stops, or has no leader";
		}
		if (this.builds.takeOver() != null) {
			return "it shares its database with another process";
		}
		if (this.draining || this.builds.isRebuilding()) {
			return "it is building the tables of %s again".formatted(name());
		}
		SubscriptionStatus status = this.running.subscription().status();
		boolean follows = status.condition() == Condition.FOLLOWING && status.behind() <= MAX_LAG;
		return follows ? null : "its projection %s is paused, fails, or is far behind".formatted(name());
	}

	@Override
	public String schema() {
		this.compared = this.builds.generation();
		return "%s %s %s".formatted(name(), this.settings.version(), this.reader.schema());
	}

	@Override
	public long hold() {
		return this.running.source().projector().fence().close(() -> log().indexes().decided());
	}

	@Override
	public void release() {
		this.running.source().projector().fence().open();
	}

	@Override
	public Digests digest(long index, BooleanSupplier wanted) {
		int generation = this.builds.generation();
		BooleanSupplier valid = () -> wanted.getAsBoolean() && generation == this.builds.generation()
				&& !this.builds.isRebuilding();
		return new Digests(index, this.builds.current().snapshot(), this.reader.digest(index, valid));
	}

	@Override
	public void accept(Comparison comparison, long self) {
		this.builds.change(this.compared, (build) -> {
			Verdict verdict = Verdict.of(comparison, name(), self, build);
			List<Difference> differences = comparison.differencesOf(name());
			Findings before = this.findings;
			// A round without a majority refutes no earlier one, but a node that differs
			// in it no longer claims to be right.
			boolean doubted = before.verdict() == Verdict.CONFIRMED && !differences.isEmpty();
			if (this.builds.isRebuilding() || (verdict == Verdict.UNDECIDED && !before.text().isEmpty() && !doubted)) {
				return build;
			}
			Findings now = Findings.of(differences, verdict, self, this.nodeNames);
			this.findings = now;
			if (!differences.isEmpty()
					&& (verdict != before.verdict() || !now.own().equals(before.own()) || before.text().isEmpty())) {
				logger.warn("{}. {}", now.text(), advice(verdict));
			}
			return verdict.applyTo(build)
				.withDispute(!differences.isEmpty() || (build.disputed() && verdict != Verdict.UNANIMOUS));
		});
	}

	@Override
	public boolean differs(String table) {
		return this.findings.own().contains(table);
	}

	/** Waits for the projection, and fails if its tables must not answer queries. */
	void catchUp(Duration timeout) {
		ConsistentReads reads = this.running.reads();
		SubscriptionEndedException failure = null;
		try {
			reads.catchUp(timeout);
		}
		catch (SubscriptionEndedException ex) {
			failure = ex;
		}
		HealthReason refusal = refusal();
		if (refusal != null) {
			throw reads.notCurrent(refusal.text());
		}
		if (failure != null) {
			throw failure;
		}
	}

	private @Nullable HealthReason refusal() {
		HealthReason shared = this.builds.takeOver();
		if (shared != null) {
			return shared;
		}
		String refused = this.builds.refusal();
		if (this.draining || !this.builds.isBuiltAt(this.running.subscription().position())) {
			SubscriptionStatus status = this.running.subscription().status();
			String cause = this.builds.cause();
			String text = "The projection %s builds its tables again%s".formatted(name(),
					(cause != null) ? ", because " + cause : "");
			return (status.condition() == Condition.FOLLOWING) ? new HealthReason(HealthCode.TABLES_LOADING, text)
					: new HealthReason(HealthCode.REBUILD_FAILED,
							text + ((refused != null) ? ", but can't begin. " + refused : ", but " + status.reason()));
		}
		if (this.builds.current().phase() != Phase.OUTVOTED) {
			return null;
		}
		String text = this.findings.text();
		return new HealthReason(HealthCode.TABLES_DIVERGED, "%s. %s".formatted(
				text.isEmpty() ? "The tables of the projection %s differed before this node restarted".formatted(name())
						: text,
				advice(Verdict.OUTVOTED) + ((refused != null) ? ". The last rebuild was refused. " + refused : "")));
	}

	private String advice(Verdict verdict) {
		String advice = (verdict == Verdict.OUTVOTED) ? remedy() : verdict.advice();
		return (verdict == Verdict.CONFIRMED || this.varying.isEmpty()) ? advice
				: ("If the projection uses %s, a rebuild changes those values, and does not help: take them from the"
						+ " entry, and raise the version. Otherwise: %s")
					.formatted(String.join(", or ", this.varying), advice);
	}

	private String remedy() {
		return ("A majority has other rows than this node. To build its tables again, POST {\"operation\":"
				+ " \"rebuild\", \"listener\": \"%s\"} to /actuator/omnipaxos/%s, on this machine or with the header"
				+ " OmniPaxos-Secret. Its present rows are then kept in new tables, as they may be the last copy")
			.formatted(name(), log().name());
	}

	@Override
	public @Nullable HealthReason reason() {
		// A rebuild begins at the first entry, which needs a node that is ready.
		HealthReason refusal = (log().indexes().accepted() > 0) ? refusal() : null;
		if (refusal != null) {
			return refusal;
		}
		SubscriptionStatus status = this.running.subscription().status();
		if (this.firstCatchUp.isAwaited(log().indexes().accepted(), status,
				this.running.source().projector().progress())) {
			return new HealthReason(HealthCode.TABLES_LOADING,
					"The tables of the projection %s are %s entries behind".formatted(name(), status.behind()));
		}
		Findings found = this.findings;
		if (!found.text().isEmpty()) {
			return new HealthReason(HealthCode.TABLES_DIFFER, found.text() + ". " + advice(found.verdict()));
		}
		String failure = this.reader.failure();
		return (failure != null)
				? new HealthReason(HealthCode.TABLES_UNREADABLE, "This node is not compared, because " + failure)
				: null;
	}

	@Override
	public synchronized CompletableFuture<Void> rebuild() {
		CompletableFuture<Void> end = this.rebuilt.copy();
		if (this.builds.isRebuilding()) {
			return end;
		}
		if (this.running.subscription().status().condition() == Condition.PAUSED) {
			throw new IllegalStateException("The projection %s is paused. Send 'resume' first".formatted(name()));
		}
		try {
			if (this.running.source().catchUp() == 0) {
				return CompletableFuture.completedFuture(null);
			}
			// The rebuild checks this again, but a refusal here leaves the node in
			// service.
			this.builds.checkedCopy(this.running.source());
			this.builds.keepDisputedRows();
			this.draining = true;
			CompletableFuture.runAsync(this::restart, DaemonThread.after(DRAIN.toMillis(), TimeUnit.MILLISECONDS))
				.join();
			return end;
		}
		catch (RuntimeException ex) {
			if (!this.builds.isRebuilding()) {
				this.builds.release();
			}
			throw new IllegalStateException(ex.getMessage(), ex);
		}
		finally {
			this.draining = false;
		}
	}

	@Override
	public boolean isRepairable() {
		return this.builds.current().phase() == Phase.OUTVOTED && this.varying.isEmpty() && obstacle() == null;
	}

	@Override
	public boolean hasDamagedIndex() {
		return this.running.source().projector().hasMetDamagedIndex();
	}

	@Override
	public Optional<String> refillObstacle() {
		Source source = this.running.source();
		if (!this.varying.isEmpty()) {
			return Optional.of("the projection %s may get other values from %s".formatted(name(), this.varying.get(0)));
		}
		if (this.builds.current().disputed() && this.builds.current().phase() == Phase.SERVING) {
			return Optional.of("the rows of the projection %s differ between nodes, and these may be the last copy"
				.formatted(name()));
		}
		boolean fromCopy = source.projector().takesCopy() && !PlainLogs.expires(log());
		return (fromCopy || source.isComplete()) ? Optional.empty()
				: Optional.of("the first events of the projection %s are gone, and no @StartOver method replaces them"
					.formatted(name()));
	}

	private void restart() {
		this.running.restart(() -> this.builds.demand("an operator or a repair has asked for that", true));
		this.findings = Findings.NONE;
	}

	@Override
	public void lookForOthers() {
		try {
			this.builds.lookForOthers();
		}
		catch (PositionUnavailableException ex) {
			logger.debug("The projection {} reports an outage of its database itself", name(), ex);
		}
	}

	@Override
	public boolean finishRebuild() {
		// While draining, the position may be that of the previous subscription.
		if (this.draining || this.running.isStopped()
				|| !this.builds.finish(() -> this.running.subscription().position())) {
			return false;
		}
		CompletableFuture<Void> ended = this.rebuilt;
		this.rebuilt = new CompletableFuture<>();
		ended.complete(null);
		return true;
	}

	void stop() {
		this.builds.release();
	}

	/**
	 * What the last comparison has found.
	 *
	 * @param text the differences on any node, or an empty text
	 * @param own the tables that differ on this node
	 */
	private record Findings(String text, Set<String> own, Verdict verdict) {

		static final Findings NONE = new Findings("", Set.of(), Verdict.UNDECIDED);

		static Findings of(List<Difference> differences, Verdict verdict, long self, LongFunction<String> names) {
			return new Findings(
					differences.stream().map((one) -> one.describe(names)).collect(Collectors.joining(". ")),
					differences.stream()
						.filter((one) -> one.nodes().contains(self))
						.map(Difference::table)
						.collect(Collectors.toSet()),
					verdict);
		}

	}

}
