package io.omnipaxos.node.internal.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.internal.log.Replica;
import io.omnipaxos.node.internal.members.NodeReport.LogReport;
import io.omnipaxos.node.internal.members.Survey.Answer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Starts logs that were added to the application after a change of the members. Nodes are
 * upgraded one after the other, and members may change again meanwhile, so no single node
 * can decide where a new log begins. Once every member has the new logs, the log that
 * leads the changes decides a stop-sign that keeps all members and names the new logs. It
 * is the first entry of each.
 * <p>
 * Until then no node votes there, and members change as if these logs were not there. For
 * one thread.
 */
final class AddedLogs {

	private static final JsonMapper JSON = JsonMapper.shared();

	private final ChangeContext context;

	private final LastChange lastChange;

	/** Whether the cluster chooses its voters. */
	private final boolean automatic;

	private @Nullable Proposal proposal;

	/** Whether the other members were asked in this tick, and in the one before. */
	private boolean asks;

	private boolean asked;

	AddedLogs(ChangeContext context, LastChange lastChange, boolean automatic) {
		this.context = context;
		this.lastChange = lastChange;
		this.automatic = automatic;
	}

	void tick() {
		this.asked = this.asks;
		this.asks = false;
		Replica first = this.context.first();
		Notice.MembersChanged last = first.view().members();
		if (last == null) {
			return;
		}
		List<Replica> untouched = this.context.replicas()
			.stream()
			.filter((replica) -> !replica.equals(first) && LogReport.isUntouched(replica))
			.toList();
		if (!untouched.isEmpty()) {
			begin(untouched, first, last.membership().configuration());
		}
	}

	private void begin(List<Replica> untouched, Replica first, ClusterConfig present) {
		Entry.StopSign stopSign = this.lastChange.stopSign();
		List<String> named = this.lastChange.begins();
		boolean leads = first.view().status().role() == Role.LEADING;
		List<String> ready = new ArrayList<>();
		for (Replica replica : untouched) {
			String log = replica.view().log();
			if (stopSign != null && named.contains(log)) {
				this.context.known().begins(log);
				replica.command((core) -> core.begin(stopSign));
			}
			else if (!LogReport.of(replica).waits()) {
				ask(present);
				if (isOnAll(log, (found) -> found == null || found.untouched(), present)) {
					replica.command((core) -> core.awaitBeginning(present));
				}
			}
			else if (leads) {
				ask(present);
				if (isOnAll(log, (found) -> found != null && found.waits(), present) && !mayExist(log)) {
					ready.add(log);
				}
			}
		}
		if (!ready.isEmpty()) {
			name(ready, present);
		}
	}

	/**
	 * A node without a vote may have the log from an earlier release. Once it can be
	 * reached, it gets a vote, and the log continues.
	 */
	private boolean mayExist(String log) {
		if (!this.automatic) {
			return false;
		}
		this.context.survey().ask(this.context.others());
		ClusterView view = this.context.view();
		return view.awaits(view.others()) || view.isStored(log) || KnownLogs.exists(log, view.known());
	}

	/** Earlier answers may be outdated. */
	private void ask(ClusterConfig present) {
		if (!this.asked && !this.asks) {
			this.context.survey().forget();
		}
		this.asks = true;
		this.context.survey().ask(present.nodes());
	}

	/**
	 * Returns whether all members are in this configuration, and report this of a log.
	 * Those that don't have the log report nothing.
	 */
	private boolean isOnAll(String log, Predicate<@Nullable LogReport> holds, ClusterConfig present) {
		Map<NodeId, Answer> answers = this.context.survey().answers();
		String first = this.context.first().view().log();
		return present.nodes().stream().map(answers::get).allMatch((answer) -> {
			LogReport leading = (answer != null) ? answer.report().logs().get(first) : null;
			LogReport found = (answer != null) ? answer.report().logs().get(log) : null;
			return leading != null && leading.configurationId() == present.configurationId() && holds.test(found);
		});
	}

	private void name(List<String> logs, ClusterConfig present) {
		ClusterConfig next = present.next();
		Map<NodeId, Answer> answers = this.context.survey().answers();
		// Other nodes may still have a log that the release of the members has dropped.
		answers.keySet().retainAll(present.nodes());
		if ((this.proposal == null || this.proposal.isOver())
				&& this.context.readiness(answers).obstacle(present, next, List.of()) == null) {
			this.proposal = this.context.propose(next, Payload.of(JSON.writeValueAsBytes(logs)));
		}
	}

}
