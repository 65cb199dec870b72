package io.omnipaxos.node.internal.members;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.Role;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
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

	private @Nullable Proposal proposal;

	/** Whether the other members were asked in this tick, and in the one before. */
	private boolean asks;

	private boolean asked;

	AddedLogs(ChangeContext context, LastChange lastChange) {
		this.context = context;
		this.lastChange = lastChange;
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
				if (isOnAll((answer) -> !answer.hasBegun(log), present)) {
					replica.command((core) -> core.awaitBeginning(present));
				}
			}
			else if (leads) {
				ask(present);
				if (isOnAll((answer) -> answer.reports(log, LogReport::waits), present) && !mayExist(log)) {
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
		if (!this.context.automatic()) {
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

	/** Returns whether all members are in this configuration, and meet a condition. */
	private boolean isOnAll(Predicate<Answer> condition, ClusterConfig present) {
		ClusterView view = this.context.view();
		Predicate<Answer> isThere = (answer) -> answer.reports(view.first().name(),
				(leading) -> leading.configurationId() == present.configurationId());
		return view.saying(isThere.and(condition)).containsAll(present.nodes());
	}

	private void name(List<String> logs, ClusterConfig present) {
		ClusterConfig next = present.next();
		// Other nodes may still have a log that the release of the members has dropped.
		Readiness members = new Readiness(this.context.view(present.nodes()::contains));
		if ((this.proposal == null || this.proposal.isOver()) && members.obstacle(present, next, List.of()) == null) {
			this.proposal = this.context.propose(next, Payload.of(JSON.writeValueAsBytes(logs)));
		}
	}

}
