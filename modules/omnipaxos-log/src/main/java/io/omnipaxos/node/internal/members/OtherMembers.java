package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.Appended;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.log.ReplicaView;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Readiness.Obstacle;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;

/**
 * A change of the members, or the quorums, while the logs keep running. The log that
 * leads the changes decides the new members, and the other logs follow it.
 */
final class OtherMembers extends Change<ClusterConfig> {

	private final MemberChange wish;

	private final ChangeContext context;

	private volatile @Nullable Proposal proposal;

	/** The current obstacle. */
	private volatile String missing = "another change is in progress";

	/**
	 * The first configuration with the requested members. Later changes of others are not
	 * reverted.
	 */
	private volatile @Nullable ClusterConfig reached;

	/**
	 * Nodes that were members since the request. An operator who removes one of them may
	 * have stopped it already, and must not get it back.
	 */
	private final Set<NodeId> met = new TreeSet<>();

	/** The configuration that the request is to change, or {@code null} if not known. */
	private @Nullable ClusterConfig base;

	/**
	 * Whether this node knows everything that was decided before the request: until then
	 * the members may be different from those that it sees, and it must not judge the
	 * request. {@code null} before the first check.
	 */
	private @Nullable CompletableFuture<Boolean> upToDate;

	/** The log that was asked for that. */
	private @Nullable Replica asked;

	OtherMembers(MemberChange wish, Duration patience, ChangeContext context) {
		super(patience);
		this.wish = wish;
		this.context = context;
		meetMembers();
	}

	/**
	 * Determines the current members and quorums, even if other changes come first. A
	 * node without a vote may not know them yet.
	 */
	void meetMembers() {
		LogReport log = LogReport.of(this.context.first());
		CompletableFuture<Boolean> known = this.upToDate;
		if ((log.votes() && log.decided() > 0) || (known != null && known.getNow(false))) {
			ClusterConfig present = this.context.present();
			this.met.addAll(present.nodes());
			if (this.base == null || this.context.hasProposed(present)) {
				this.base = present;
			}
			keepLaterQuorums(this.base.flexibleQuorum(), present.flexibleQuorum());
		}
	}

	/** Majorities may only mean that the number of members has changed. */
	private void keepLaterQuorums(@Nullable FlexibleQuorum before, @Nullable FlexibleQuorum present) {
		FlexibleQuorum wanted = this.wish.quorums();
		if (wanted != null && this.reached == null && present != null && !present.equals(before)
				&& !present.equals(wanted)) {
			refuse("another request has set the quorums to %s/%s. Send this one again to replace them"
				.formatted(present.readQuorumSize(), present.writeQuorumSize()));
		}
	}

	/** Returns the nodes that are to be added, with their addresses. */
	Map<NodeId, String> added() {
		return this.wish.add();
	}

	@Override
	@Nullable ClusterConfig proposed() {
		Proposal last = this.proposal;
		return (last != null && last.isOpen()) ? last.next() : null;
	}

	@Override
	CompletableFuture<Boolean> takeBack() {
		answer().completeExceptionally(new IllegalStateException("The change was cancelled"));
		Proposal last = this.proposal;
		return (last != null && last.isOpen()) ? last.withdraw() : CompletableFuture.completedFuture(false);
	}

	@Override
	Exception unfinished(String when, @Nullable ClusterConfig open) {
		return (this.reached != null || open != null)
				? new OutcomeUnknownException(
						"The members may still change later: %s, %s".formatted(when, this.missing))
				: new TimeoutException("The members have not changed: %s, %s".formatted(when, this.missing));
	}

	@Override
	void proceed() {
		if (answer().isDone()) {
			return;
		}
		boolean current = isUpToDate();
		ReplicaView first = this.context.first().view();
		ClusterConfig present = first.status().configuration();
		this.context.meet(this.wish.add());
		Set<NodeId> concerned = new TreeSet<>(present.nodes());
		concerned.addAll(this.wish.add().keySet());
		this.context.survey().ask(concerned);
		// An answer that arrives between the two decisions would allow a change to the
		// same members.
		ClusterView view = this.context.view();
		if (this.reached == null && !current) {
			Obstacle obstacle = new Readiness(view).obstacle(present, present, List.of());
			this.missing = (obstacle != null) ? obstacle.reason()
					: "log %s does not know its members yet".formatted(first.log());
			return;
		}
		if (this.reached == null && isFulfilled(present, first.membership(), view)) {
			this.reached = present;
		}
		ClusterConfig wanted = this.reached;
		if (wanted != null) {
			settle(wanted, view);
		}
		else if (this.proposal == null || this.proposal.isOver()) {
			prepare(present, view);
		}
	}

	/** A log that has ended learns nothing more. */
	private boolean isUpToDate() {
		Replica first = this.context.first();
		CompletableFuture<Boolean> known = this.upToDate;
		if (known == null || !first.equals(this.asked)) {
			// Earlier answers of nodes.
			this.context.survey().forget();
			known = first.reads().readBarrier().handle((index, refusal) -> !(refusal instanceof OverloadedException));
			this.asked = first;
			this.upToDate = known;
		}
		return known.getNow(false);
	}

	private boolean isFulfilled(ClusterConfig present, @Nullable Membership named, ClusterView view) {
		return isWanted(present)
				&& this.wish.add().keySet().stream().allMatch((node) -> votes(node, present, view, named))
				&& (named == null || this.wish.add().entrySet().stream().allMatch((one) -> isFound(one, named)));
	}

	/**
	 * Majorities have to be set by name if a request names them. Otherwise, an earlier
	 * request that waits at another node would replace them later.
	 */
	private boolean isWanted(ClusterConfig one) {
		FlexibleQuorum quorums = this.wish.quorums();
		return Collections.disjoint(one.nodes(), this.wish.remove())
				&& one.nodes().containsAll(this.wish.add().keySet())
				&& (quorums == null || quorums.equals(one.flexibleQuorum()));
	}

	/** A repeated address means that the log should get a new one. */
	private boolean isFound(Map.Entry<NodeId, String> added, Membership named) {
		String address = this.context.addresses().get(added.getKey());
		return added.getValue().isEmpty() || address == null || address.equals(named.addresses().get(added.getKey()));
	}

	/**
	 * A member may have lost its storage, and its vote with it. It does not know that at
	 * first, but its log is empty while others have entries.
	 */
	private boolean votes(NodeId member, ClusterConfig present, ClusterView view, @Nullable Membership named) {
		String storage = (named != null) ? named.storages().get(member) : null;
		if (storage != null) {
			return view.says(member, (answer) -> storage.equals(answer.report().storageId()));
		}
		String first = view.first().name();
		List<NodeId> empty = view.saying((answer) -> answer.knows(first) && !answer.holds(first));
		return view.says(member, (answer) -> (answer.holds(first) || empty.containsAll(present.nodes()))
				&& answer.report().logs().keySet().stream().allMatch((log) -> votesIn(log, answer, view)));
	}

	/** A log that ends names the storages of the connected nodes. */
	private static boolean votesIn(String log, Answer own, ClusterView view) {
		return own.holds(log) ? own.reports(log, LogReport::votes) : !view.holds(view.answers().keySet(), log);
	}

	/** The other logs follow by themselves, whichever node has begun the change. */
	private void settle(ClusterConfig wanted, ClusterView view) {
		Obstacle obstacle = new Readiness(view).ofFollowing(wanted);
		if (obstacle == null) {
			answer().complete(wanted);
			return;
		}
		this.missing = obstacle.reason();
		if (obstacle.lasting()) {
			answer().completeExceptionally(unfinished("so far", null));
		}
	}

	private void prepare(ClusterConfig present, ClusterView view) {
		List<NodeId> nodes = new ArrayList<>(present.nodes());
		List<NodeId> removed = this.wish.add()
			.keySet()
			.stream()
			.filter((node) -> this.met.contains(node) && !nodes.contains(node))
			.toList();
		if (!removed.isEmpty()) {
			refuse("%s is no longer a member. Send the request again to add the node".formatted(removed.get(0)));
			return;
		}
		if (view.answersOf(this.wish.add().keySet()).anyMatch(Answer::stops)) {
			refuse("a node that was to be added is stopping");
			return;
		}
		nodes.removeAll(this.wish.remove());
		this.wish.add().keySet().stream().filter((node) -> !nodes.contains(node)).forEach(nodes::add);
		if (nodes.isEmpty()) {
			refuse("there would be no member left");
			return;
		}
		boolean keeps = this.wish.quorums() == null && nodes.size() == present.nodes().size();
		ClusterConfig next = new ClusterConfig(Math.addExact(present.configurationId(), 1), nodes,
				keeps ? present.flexibleQuorum() : this.wish.quorums());
		Obstacle obstacle = new Readiness(view).obstacle(present, next, this.wish.add().keySet());
		if (obstacle == null) {
			begin(next, present, view);
		}
		else if (obstacle.lasting()) {
			refuse(obstacle.reason());
		}
		else {
			this.missing = obstacle.reason();
		}
	}

	private void begin(ClusterConfig next, ClusterConfig present, ClusterView view) {
		LogView unknown = new Readiness(view).unknownLog(next, present);
		if (unknown == null) {
			propose(next);
		}
		else if (!unknown.hasEntries()) {
			// That gives each log an entry.
			propose(present.next());
		}
		else {
			this.missing = "no node of %s has log %s".formatted(next, unknown.name());
		}
	}

	private void refuse(String reason) {
		answer().completeExceptionally(new IllegalStateException("The members can't change: " + reason));
	}

	private void propose(ClusterConfig next) {
		this.missing = "%s was proposed, but not decided".formatted(next);
		Proposal made = this.context.propose(next, Payload.EMPTY);
		this.proposal = made;
		made.stopSign().whenComplete((where, refusal) -> {
			// A snapshot may contain a stop-sign that was not decided.
			if (refusal == null && !where.equals(Appended.AT_UNKNOWN_INDEX) && isWanted(next)) {
				this.reached = next;
			}
			else if (refusal != null) {
				this.missing = String.valueOf(refusal.getMessage());
			}
		});
	}

}
