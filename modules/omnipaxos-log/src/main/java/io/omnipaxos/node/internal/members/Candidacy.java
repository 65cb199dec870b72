package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;

/**
 * Decides when the cluster no longer needs a node that stops. A pure function.
 *
 * @param view what the node knows now
 * @param wanted number of voters
 * @param elapsed time since the node began to stop
 * @param patient whether it still waits for copies, see {@link #patience}
 * @param expectsSuccessor whether a node is on its way that has not joined yet
 */
record Candidacy(ClusterView view, int wanted, Duration elapsed, boolean patient, boolean expectsSuccessor) {

	/** Time that a node needs to find the voters, after its start or a pause. */
	private static final Duration RECONNECTION = Duration.ofSeconds(2);

	/**
	 * Returns how long the hand-over waits for copies. No vote moves meanwhile, and a
	 * platform may kill this node before its timeout: Docker does so after half of the
	 * default. That must not cost the other logs their majority.
	 */
	static Duration patience(ClusterView view, Duration timeout) {
		Stream<NodeId> there = view.present().peersOf(view.self()).stream().filter((voter) -> !isGone(view, voter));
		long staying = there.map(view.heard()::get).filter((answer) -> answer == null || !answer.stops()).count();
		return timeout.dividedBy(4).multipliedBy((staying >= view.present().prepareQuorum()) ? 3 : 1);
	}

	/** A voter that has only been out of reach for a moment may still reconnect. */
	private static boolean isGone(ClusterView view, NodeId node) {
		return !view.reaches(node) && (!view.voters().contains(node)
				|| view.says(view.self(), (own) -> own.presence().misses(node, RECONNECTION)));
	}

	/** Returns the logs with entries in memory that no node that stays has saved. */
	static List<String> lost(ClusterView view, BiPredicate<Answer, String> saved) {
		List<NodeId> staying = view.saying((one) -> !one.stops())
			.stream()
			.filter((one) -> !one.equals(view.self()))
			.toList();
		Stream<String> logs = view.logs().stream().filter(LogView::hasEntries).map(LogView::name);
		return view.disks().contains(view.self()) ? List.of()
				: logs.filter((log) -> view.answersOf(staying).noneMatch((one) -> saved.test(one, log))).toList();
	}

	/**
	 * Returns the logs that a successor may want to copy before this node stops: one that
	 * has not joined or not answered yet, or whose release has the log, even if it is out
	 * of reach now.
	 */
	Set<String> offered() {
		boolean unknown = this.expectsSuccessor || !this.view.heard().keySet().containsAll(this.view.others());
		Stream<LogView> logs = this.view.logs().stream().filter((log) -> this.patient && (unknown || isNeeded(log)));
		return logs.map(LogView::name).collect(Collectors.toSet());
	}

	Step next() {
		Step done = new Done(lost(this.view, Answer::hasBegun));
		boolean answered = !this.view.awaits(this.view.others());
		if (isLast() || (answered && keepsVote())) {
			return done;
		}
		Step step = !answered ? Wait.FOR_ANSWERS : isReplaced() ? endDroppedLogs(done) : Wait.FOR_SUCCESSOR;
		return (step instanceof Wait && answered && hasFailed()) ? done : step;
	}

	/**
	 * If all others stop as well, none of them can replace this node. Logs in memory
	 * first wait for a successor that has not joined yet, or is out of reach.
	 */
	private boolean isLast() {
		Predicate<NodeId> ends = (node) -> this.view.says(node, Answer::stops) || isGone(this.view, node);
		boolean waits = !this.view.disks().contains(this.view.self())
				&& (this.expectsSuccessor || !offered().isEmpty() || isSuccessorKnownElsewhere());
		return !waits && this.view.others().stream().allMatch(ends);
	}

	/**
	 * Nodes without a vote may only know the voters. So one that gets a vote while it
	 * stops may not have met the node that stays, but the earlier voters have.
	 */
	private boolean isSuccessorKnownElsewhere() {
		return this.patient && this.view.others()
			.stream()
			.filter(this.view::reaches)
			.anyMatch((node) -> this.view.says(node, (answer) -> !answer.presence().offered().isEmpty()));
	}

	/**
	 * The vote of a node with a disk outlasts its stop. So it only waits if there is a
	 * successor, and the nodes that stay would be a majority.
	 */
	private boolean keepsVote() {
		List<NodeId> voters = this.view.voters();
		List<NodeId> disks = voters.stream().filter(this.view.disks()::contains).toList();
		Predicate<NodeId> able = (node) -> voters.contains(node) || (this.view.disks().contains(node)
				&& this.view.says(node, (answer) -> answer.isCandidate() && !answer.standing().starts()));
		List<NodeId> staying = staying().stream().filter(able.and(this.view::reaches)).toList();
		boolean surplus = disks.size() > this.wanted;
		return disks.contains(this.view.self()) && ((!surplus && voters.containsAll(staying))
				|| 2 * staying.size() <= (surplus ? this.wanted : voters.size()));
	}

	/**
	 * A node whose logs have all failed has nothing to copy, and never learns that it was
	 * replaced. It only waits while the others can still move its vote: they would do so
	 * much later for a node that is just away.
	 */
	private boolean hasFailed() {
		List<LogView> logs = this.view.logs();
		return logs.stream().anyMatch((log) -> log.stopped() != null)
				&& logs.stream().allMatch((log) -> (log.stopped() != null) ? !mayMoveVote(log) : log.report().waits());
	}

	/** A voter that is connected and silent may still run the log. */
	private boolean mayMoveVote(LogView log) {
		Predicate<NodeId> runs = (voter) -> isSilent(voter) || this.view.says(voter,
				(answer) -> answer.reports(log.name(), LogReport::runs) && isNotBeyond(answer, log));
		return log.voters().contains(this.view.self())
				&& log.voters().stream().filter(runs).count() >= log.configuration().prepareQuorum();
	}

	/**
	 * Returns whether other nodes vote instead of this one, and have decided something
	 * since. They also have to know that this one stops, and must not be changing the
	 * members: otherwise it might get its vote back.
	 */
	private boolean isReplaced() {
		NodeId leader = this.view.first().status().leader();
		return !this.view.voters().contains(this.view.self())
				&& (leader == null || this.view.answers().containsKey(leader))
				&& this.view.saying((answer) -> answer.presence().changes() || isElsewhere(answer)).isEmpty()
				&& this.view.logs().stream().allMatch(this::isHandedOver);
	}

	/**
	 * A node in a later configuration shows that this one is not up to date. One in an
	 * earlier configuration may have joined a moment ago, and know no other node.
	 */
	private boolean isElsewhere(Answer answer) {
		int present = this.view.present().configurationId();
		boolean joins = !answer.stops() && this.elapsed.compareTo(RECONNECTION) < 0;
		return answer.reports(this.view.first().name(),
				(log) -> log.runs() && (log.configurationId() > present || (log.configurationId() < present && joins)));
	}

	private boolean isHandedOver(LogView log) {
		long lacking = this.view.without(log).stream().filter(log.voters()::contains).count();
		boolean paused = log.voters().size() - lacking < log.configuration().prepareQuorum();
		return paused || this.view.staysOnDisks(log) || isLeftBehind(log) || log.stopped() != null
				|| log.report().waits() || (log.hasReached(this.view.present()) && log.settled());
	}

	/**
	 * Returns whether no node that stays takes a log over. A successor may have copied a
	 * part of it since its last answer, and can only get the rest from the earlier
	 * voters.
	 */
	private boolean isLeftBehind(LogView log) {
		boolean moves = log.hasReached(this.view.present())
				|| this.view.voters().stream().anyMatch((voter) -> mayTakeOver(voter, log));
		return !log.equals(this.view.first()) && !this.view.hasBegun(staying(), log.name())
				&& (!moves || this.view.disks().containsAll(log.voters()) || !log.hasEntries());
	}

	/**
	 * A new voter has answered the node that chose it, but perhaps not this one. One that
	 * is out of reach may also have crashed.
	 */
	private boolean mayTakeOver(NodeId voter, LogView log) {
		boolean connected = this.view.reaches(voter);
		Answer last = this.view.answers().getOrDefault(voter, this.view.heard().get(voter));
		return (last != null) ? last.knows(log.name()) && !last.stops() && (connected || this.patient) : connected;
	}

	/** A node that is connected and silent may need any log. A new JVM is often slow. */
	private Step endDroppedLogs(Step done) {
		List<String> ending = this.view.logs().stream().filter(this::ends).map(LogView::name).toList();
		if (!ending.isEmpty() && this.view.others().stream().anyMatch(this::isSilent)) {
			return Wait.FOR_ANSWERS;
		}
		if (ending.stream().anyMatch((log) -> KnownLogs.exists(log, this.view.known()))) {
			return new End(ending);
		}
		return (ending.isEmpty() || this.view.areLogsKnownTo(this.view.voters())) ? done : Wait.FOR_ANSWERS;
	}

	/**
	 * Returns whether a log certainly ends, and no node will miss its entries: it is in
	 * memory, and all its voters stop.
	 */
	private boolean ends(LogView log) {
		return !log.report().untouched() && !this.view.hasBegun(staying(), log.name())
				&& !(log.hasEntries() && isNeeded(log)) && Collections.disjoint(this.view.disks(), log.voters())
				&& this.view.saying((answer) -> answer.stops() && isNotBeyond(answer, log)).containsAll(log.voters());
	}

	private static boolean isNotBeyond(Answer answer, LogView log) {
		return answer.reports(log.name(), (there) -> there.configurationId() <= log.configuration().configurationId());
	}

	private boolean isNeeded(LogView log) {
		return this.view.heard().values().stream().anyMatch((answer) -> answer.needs(log.name()));
	}

	private boolean isSilent(NodeId node) {
		return this.view.reaches(node) && !this.view.answers().containsKey(node);
	}

	private List<NodeId> staying() {
		return this.view.saying((answer) -> !answer.stops());
	}

	sealed interface Step {

	}

	enum Wait implements Step {

		FOR_ANSWERS, FOR_SUCCESSOR

	}

	/** These logs end with this node, so that a later release may begin them again. */
	record End(List<String> logs) implements Step {
	}

	/** The node may stop, and these logs are lost then. */
	record Done(List<String> lost) implements Step {
	}

}
