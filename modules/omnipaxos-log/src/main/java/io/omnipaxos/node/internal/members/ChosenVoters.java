package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.NodeReport.Presence;
import io.omnipaxos.node.internal.members.NodeReport.Standing;
import io.omnipaxos.node.internal.members.Survey.Answer;
import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.Repetitions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out what {@link Autopilot} and {@link Candidacy} decide, and tells the other
 * nodes whether this one wants a vote. Thread-safe, except for the ticks.
 */
public final class ChosenVoters {

	private static final Logger logger = LoggerFactory.getLogger(ChosenVoters.class);

	private static final Duration LONGEST_PERIOD = Duration.ofSeconds(1);

	/** Time until a proposal shows in the status of its log, unless it was dropped. */
	private static final Duration PROPOSING = Duration.ofSeconds(1);

	/** An obstacle that passes within this time is not logged. */
	private static final Duration PATIENCE = Duration.ofSeconds(5);

	private final VoterRules rules;

	/** Returns whether an operator is changing the members at this node. */
	private final BooleanSupplier operated;

	private final ChangeContext context;

	private final Repetitions repetitions = new Repetitions();

	/** The voters that this node can't reach, and since when. */
	private final Map<NodeId, Long> missed = new ConcurrentHashMap<>();

	private final AtomicReference<Wish> wish;

	private final CompletableFuture<Void> ended = new CompletableFuture<>();

	/** The stop that other nodes are told of, or {@code null}. */
	private volatile @Nullable Announced announced;

	/** Set before the answers are read, so that a node that stops later waits. */
	private volatile boolean choosing;

	/** Set to an earlier time when a node reports that it stops. */
	private volatile long dueNanos = System.nanoTime();

	private volatile List<String> missing = List.of();

	private @Nullable ClusterView before;

	private Autopilot.@Nullable Propose proposed;

	private long proposedNanos;

	private long unblockedNanos = System.nanoTime();

	ChosenVoters(VoterRules rules, BooleanSupplier operated, ChangeContext context) {
		this.rules = rules;
		this.operated = operated;
		this.context = context;
		this.wish = new AtomicReference<>(new Wish(rules.deferred(), false, null));
		context.survey().attend(this::complete, () -> this.dueNanos = System.nanoTime());
	}

	/** Lets this node get a vote, and cancels a hand-over. */
	public void accept() {
		Stop stop = this.wish.getAndUpdate((old) -> new Wish(false, old.expectsSuccessor(), null)).stop();
		if (stop != null) {
			stop.handOver().cancel(false);
		}
	}

	/** Sets whether a node is on its way that could vote instead of this one. */
	public void expectSuccessor(boolean expected) {
		this.wish.updateAndGet((old) -> new Wish(old.starts(), expected, old.stop()));
	}

	/** Returns a future that completes when the cluster no longer needs this node. */
	public CompletableFuture<Void> leave(Duration timeout) {
		Stop stop = new Stop(this.ended.copy(), System.nanoTime(), timeout);
		Wish earlier = this.wish
			.getAndUpdate((old) -> (old.stop() != null) ? old : new Wish(old.starts(), old.expectsSuccessor(), stop));
		return Objects.requireNonNullElse(earlier.stop(), stop).handOver();
	}

	/** Returns the logs that an earlier release had, and no node within reach has. */
	public List<String> missingLogs() {
		return this.missing.stream().filter(this.context.known()::exists).toList();
	}

	/** Lets the missing logs begin again, and returns their names. */
	public List<String> acceptEmptyStart() {
		List<String> logs = missingLogs();
		logs.forEach(this.context.known()::end);
		return logs;
	}

	/** The node stops before the cluster has answered, so a copy may be unfinished. */
	void end() {
		Stop stop = wish().stop();
		if (stop != null && !stop.handOver().isDone()) {
			stop.finish(Candidacy.lost(this.context.view(), Answer::has));
		}
		this.ended.complete(null);
	}

	private Wish wish() {
		return Objects.requireNonNull(this.wish.get());
	}

	private NodeReport complete(NodeReport own) {
		KnownLogs known = this.context.known();
		return new NodeReport(own.canChange(), own.storageId(), own.logs(), presence(),
				new Standing(wish().starts(), this.rules.machine(), known.dropped(), known.told()));
	}

	private @Nullable Presence presence() {
		Announced stop = this.announced;
		if (stop == null && wish().starts() && !this.context.present().nodes().contains(this.context.self())) {
			return null;
		}
		Map<Long, Long> millis = new HashMap<>();
		this.missed.forEach((node, nanos) -> millis.put(node.value(), since(nanos).toMillis()));
		Set<String> offered = (stop != null) ? stop.offered() : Set.of();
		return new Presence(stop != null, this.choosing || isChanging(), millis, offered);
	}

	/** A leader also completes a change that the previous one has begun. */
	private boolean isChanging() {
		return this.operated.getAsBoolean()
				|| this.context.replicas().stream().map(LogView::of).anyMatch(LogView::leadsChange);
	}

	void tick() {
		if (this.proposed != null) {
			settle(this.proposed);
		}
		Wish wanted = wish();
		Stop stop = wanted.stop();
		if (stop != null) {
			handOver(stop, wanted.expectsSuccessor());
		}
		else {
			this.announced = null;
		}
		this.context.known().tick(stop != null);
		long now = System.nanoTime();
		if (stop != null || now - this.dueNanos >= 0) {
			this.dueNanos = now + Math.min(LONGEST_PERIOD.toNanos(), this.rules.replaceAfter().toNanos() / 10);
			steer(now);
		}
		findMissingLogs();
	}

	/** This runs at every tick, so it only takes a view while a log may be missing. */
	private void findMissingLogs() {
		boolean waiting = this.context.replicas()
			.stream()
			.filter((replica) -> LogReport.isUntouched(replica) && LogReport.of(replica).waits())
			.anyMatch((replica) -> this.context.known().exists(replica.view().log()));
		if (this.missing.isEmpty() && !waiting) {
			return;
		}
		this.missing = this.context.view().missing(this.missing);
		if (!this.missing.isEmpty() && this.repetitions.isDue(NodeId.NONE, "missing")) {
			logger.error("An earlier release had the logs {}, and no node that can be reached has them. They wait for"
					+ " such a node. If none can return, accept an empty start: as health describes, or without"
					+ " Actuator by calling OmniPaxosNode.acceptEmptyStart()", this.missing);
		}
	}

	private void handOver(Stop stop, boolean expectsSuccessor) {
		ClusterView view = this.context.view();
		Announced last = this.announced;
		boolean news = last == null || !last.stop().equals(stop);
		Duration elapsed = since(stop.sinceNanos());
		// Patience does not return, although it is longer once the vote has moved.
		boolean patient = (last == null || news || last.patient())
				&& elapsed.compareTo(Candidacy.patience(view, stop.timeout())) < 0;
		Candidacy candidacy = new Candidacy(view, this.rules.voters(), elapsed, patient, expectsSuccessor);
		this.announced = new Announced(stop, patient, candidacy.offered());
		if (news) {
			// Nodes that answer from now on know about the stop.
			this.context.survey().forget();
			handOver(stop, expectsSuccessor);
		}
		else if (!stop.handOver().isDone()) {
			this.context.survey().ask(view.others());
			switch (candidacy.next()) {
				case Candidacy.End end -> end.logs().forEach(this.context.known()::end);
				case Candidacy.Done done -> stop.finish(done.lost());
				case Candidacy.Wait _ -> {
					// The next tick looks again.
				}
			}
		}
	}

	private void steer(long now) {
		this.choosing = this.proposed != null || (this.before != null && this.before.leads());
		boolean changing = this.proposed != null || isChanging();
		ClusterView view = this.context.view();
		carryOut(new Autopilot(view, this.rules).next(this.before, changing), now);
		this.choosing = this.proposed != null;
		this.before = view;
		List<NodeId> silent = view.voters().stream().filter((voter) -> !view.hears(voter)).toList();
		this.missed.keySet().retainAll(silent);
		silent.forEach((voter) -> this.missed.putIfAbsent(voter, now));
		this.context.survey().retain(view.others());
		if (view.leads() || !view.logs().stream().allMatch(LogView::hasLeader)) {
			this.context.survey().ask(view.others());
		}
	}

	private void carryOut(Autopilot.Step step, long now) {
		if (step instanceof Autopilot.Ask ask) {
			this.context.survey().forgetAllBut(ask.except());
		}
		else if (step instanceof Autopilot.Propose change) {
			this.proposed = change;
			this.proposedNanos = now;
			this.unblockedNanos = now;
			this.context.changeNow(change.log(), change.next());
		}
		else if (step == Autopilot.Idle.CONTENT) {
			this.unblockedNanos = now;
		}
		else if (step instanceof Autopilot.Blocked blocked && since(this.unblockedNanos).compareTo(PATIENCE) > 0
				&& this.repetitions.isDue(NodeId.NONE, "obstacle")) {
			logger.warn("The voters {} can't change yet to {}: {}", this.context.names(this.context.present().nodes()),
					this.context.names(blocked.next().nodes()), ForeignText.of(blocked.reason()));
		}
	}

	private void settle(Autopilot.Propose open) {
		LogView log = LogView.of(this.context.replica(open.log()));
		if (log.hasReached(open.next()) || (since(this.proposedNanos).compareTo(PROPOSING) > 0 && !log.leadsChange())) {
			this.proposed = null;
			this.choosing = false;
		}
		if (log.configuration().isSameAs(open.next()) && !open.next().hasSameNodes(open.present())) {
			logger.info("The voters are now {}, because nodes have started or stopped",
					this.context.names(log.voters()));
		}
	}

	private static Duration since(long nanos) {
		return Duration.ofNanos(System.nanoTime() - nanos);
	}

	/** What the application has said, which is the input of the next tick. */
	private record Wish(boolean starts, boolean expectsSuccessor, @Nullable Stop stop) {
	}

	private record Stop(CompletableFuture<Void> handOver, long sinceNanos, Duration timeout) {

		void finish(List<String> lost) {
			if (!lost.isEmpty()) {
				logger.warn("The logs {} are in memory, and no node that stays has reported a copy of all entries."
						+ " Unless one out of reach has them, they are lost when this node stops", lost);
			}
			this.handOver.complete(null);
		}

	}

	private record Announced(Stop stop, boolean patient, Set<String> offered) {
	}

}
