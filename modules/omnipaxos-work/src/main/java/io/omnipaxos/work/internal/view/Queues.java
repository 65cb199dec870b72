package io.omnipaxos.work.internal.view;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.MethodRow;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.state.Activity;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.BacklogReport;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.StoredWork;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * Tells the works that could run from those that run or wait. For the thread of a query.
 */
public record Queues(Reports reports) {

	private WorkTable table() {
		return this.reports.table();
	}

	/** Returns the methods of this node and of the workers, and the paused ones. */
	private Set<String> names(Set<String> own) {
		Set<String> names = new TreeSet<>(own);
		table().workers().values().forEach((worker) -> names.addAll(worker.methods()));
		table().gates().keySet().stream().filter((method) -> gate(method).paused).forEach(names::add);
		return names;
	}

	private Gate gate(String method) {
		return Objects.requireNonNullElseGet(table().gates().get(method), Gate::new);
	}

	/**
	 * Returns whether a method is paused.
	 * @param own the methods of this node
	 * @throws WorkRefusedException if it is not known
	 */
	public boolean isPaused(String method, Set<String> own) {
		Set<String> names = names(own);
		Archive archive = table().archive;
		if (!names.contains(method) && !table().hasQueued(method::equals)
				&& (archive == null || !archive.methods().contains(method))) {
			throw new WorkRefusedException(
					"There is no durable method '%s'. The methods are %s".formatted(ForeignText.of(method), names));
		}
		return gate(method).paused;
	}

	public int instances(String method) {
		return table().workersWith(method).size();
	}

	/**
	 * A worker begins the works of a method in order, so its report tells which of them
	 * wait.
	 */
	public boolean isQueued(String id, Work work) {
		if (work.state == State.RUNNING) {
			return work.steps.values().stream().noneMatch(Step::isRunning)
					&& table().history().activity.backlog(work.worker, work.method)
						.filter((backlog) -> work.since >= backlog.since())
						.isPresent();
		}
		return !this.reports.lacksWorker(id, work) && (work.position != null || table().isQueued(id, work)
				|| !table().keyLimits.holders(id, work).isEmpty());
	}

	public List<MethodRow> rows(Set<String> own) {
		Map<String, Tally> tallies = new HashMap<>();
		names(own).forEach((method) -> tallies.put(method, new Tally()));
		table().works().forEach((id, work) -> {
			if (!work.hasEnded()) {
				add(tallies.computeIfAbsent(work.method, (removed) -> new Tally()), id, work);
			}
		});
		Archive archive = table().archive;
		if (archive != null) {
			archive.methods()
				.forEach((method) -> addRows(tallies.computeIfAbsent(method, (removed) -> new Tally()), method,
						archive));
		}
		return new TreeMap<>(tallies).entrySet().stream().map((one) -> row(one.getKey(), one.getValue())).toList();
	}

	/** The first works of a queue are in the heap, so they tell its age. */
	private void addRows(Tally tally, String method, Archive archive) {
		if (!this.reports.isUnserved(method)) {
			tally.queue(archive.rows(method, StoredWork.QUEUED) + archive.rowsBeforeQueue(method),
					archive.backlogs(method::equals)
						.filter((backlog) -> backlog.stored > 0)
						.mapToLong((backlog) -> backlog.since)
						.reduce(Long.MAX_VALUE, Math::min));
		}
		tally.others.merge(State.STUCK, this.reports.countStored(State.STUCK, method), Integer::sum);
		tally.others.merge(State.FAILED, this.reports.countStored(State.FAILED, method), Integer::sum);
		tally.others.merge(State.WAITING, archive.rows(method, State.WAITING.name()) - archive.rowsBeforeQueue(method),
				Integer::sum);
	}

	private void add(Tally tally, String id, Work work) {
		State state = this.reports.state(id, work);
		if (state == State.RUNNING && work.worker != Work.NONE) {
			tally.assigned.merge(work.worker, 1, Integer::sum);
			if (queuedSince(work) < Math.min(work.since, tally.since) && isQueued(id, work)) {
				tally.since = queuedSince(work);
			}
		}
		else if (state == State.RUNNING || (state == State.WAITING && isQueued(id, work))) {
			tally.queue(1,
					(queuedSince(work) < tally.since && !isBehindWaiting(id, work)) ? queuedSince(work) : tally.since);
		}
		else {
			tally.others.merge(state, 1, Integer::sum);
		}
	}

	/** It outlasts a move to another worker, but includes no earlier wait for a key. */
	private static long queuedSince(Work work) {
		return (work.queuedSince != 0 && work.limitKey == null) ? work.queuedSince : work.since;
	}

	/**
	 * A work may keep its key while it sleeps for days, which is no sign of a backlog.
	 */
	private boolean isBehindWaiting(String id, Work work) {
		Set<String> holders = table().keyLimits.holders(id, work);
		return !holders.isEmpty() && holders.stream()
			.allMatch((one) -> !table().works().containsKey(one)
					|| this.reports.state(one, table().work(one)) == State.WAITING);
	}

	private MethodRow row(String method, Tally tally) {
		Activity activity = table().history().activity;
		int running = 0;
		for (Map.Entry<Long, Integer> worker : tally.assigned.entrySet()) {
			BacklogReport.Backlog backlog = activity.backlog(worker.getKey(), method).orElse(null);
			if (backlog != null && backlog.running() < worker.getValue()) {
				tally.queue(worker.getValue() - backlog.running(), backlog.since());
				running += backlog.running();
			}
			else {
				running += worker.getValue();
			}
		}
		Gate gate = gate(method);
		long now = this.reports.now();
		return new MethodRow(method, tally.queued, running, tally.of(State.WAITING), tally.of(State.STUCK),
				tally.of(State.FAILED), now - Math.min(now, tally.since), activity.endedInLastMinute(method, now),
				gate.paused, instances(method), gate.atOnce, gate.perSecond);
	}

	/** The works of one method. */
	private static final class Tally {

		/** By the numbers of their workers. */
		final Map<Long, Integer> assigned = new HashMap<>();

		final Map<State, Integer> others = new EnumMap<>(State.class);

		int queued;

		long since = Long.MAX_VALUE;

		void queue(int works, long time) {
			this.queued += works;
			this.since = Math.min(this.since, time);
		}

		int of(State state) {
			return this.others.getOrDefault(state, 0);
		}

	}

}
