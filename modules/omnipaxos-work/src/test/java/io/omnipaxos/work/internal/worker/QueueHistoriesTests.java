package io.omnipaxos.work.internal.worker;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.test.internal.Effort;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.state.Gate;
import io.omnipaxos.work.internal.state.MethodQueue;
import io.omnipaxos.work.internal.state.UserCommand.Cancel;
import io.omnipaxos.work.internal.state.UserCommand.PauseMethod;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Declare;
import io.omnipaxos.work.internal.state.WorkerCommand.Limit;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import io.omnipaxos.work.internal.view.Reports;
import io.omnipaxos.work.internal.worker.SimulatedWorkers.Call;
import io.omnipaxos.work.internal.worker.SimulatedWorkers.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Seeded histories of queues. Workers join, freeze and leave, reports come late or twice,
 * jobs fail or are cancelled, and the format level rises in the middle of a backlog.
 */
@Tag("full")
@Tag("seeded")
class QueueHistoriesTests {

	private static final int EVENTS = 60;

	private static final int[] DURATIONS = { 1, 1, 20, 300, 2500 };

	/** The places of the works that are ready, by their ids. */
	private final Map<String, Long> places = new HashMap<>();

	static LongStream seeds() {
		return LongStream.range(0, Effort.times(10));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void everyJobEndsWithinItsLimitsAndNoTurnRunsTwice(long seed) {
		Random random = new Random(seed);
		SimulatedWorkers cluster = new SimulatedWorkers(seed, 2 + 2 * random.nextInt(30));
		cluster.observer = (command) -> check(cluster.table, command);
		cluster.unreliability = 15;
		int rise = random.nextInt(EVENTS / 2);
		for (int event = 0; event < EVENTS; event++) {
			if (event == rise) {
				cluster.raiseLevel();
			}
			happen(cluster, random);
			cluster.pass(random.nextInt(600));
		}
		SimulatedWorkers.JOBS.forEach((job) -> cluster.apply(new PauseMethod(job.method(), false)));
		cluster.join();
		cluster.pass(600_000);
		assertThat(cluster.open()).isZero();
		assertThat(cluster.calls).extracting(Call::run).doesNotHaveDuplicates();
		Set<String> called = cluster.calls.stream().map((call) -> call.run().id()).collect(Collectors.toSet());
		cluster.table.works().forEach((id, work) -> assertThat(work.cancelling || called.contains(id)).as(id).isTrue());
		List<Long> rated = cluster.calls.stream().filter(Call::counted).map(Call::time).toList();
		for (int i = 10; i < rated.size(); i++) {
			assertThat(rated.get(i) - rated.get(i - 10)).as("time for eleven calls").isGreaterThanOrEqualTo(1000);
		}
	}

	private static void happen(SimulatedWorkers cluster, Random random) {
		String method = SimulatedWorkers.JOBS.get(random.nextInt(SimulatedWorkers.JOBS.size())).method();
		Node node = cluster.nodes.isEmpty() ? null : cluster.nodes.get(random.nextInt(cluster.nodes.size()));
		List<String> open = cluster.table.works()
			.keySet()
			.stream()
			.filter((id) -> !cluster.table.work(id).hasEnded())
			.sorted()
			.toList();
		int event = random.nextInt(20);
		if (event < 3) {
			cluster.join();
		}
		else if (event < 5 && node != null) {
			cluster.leave(node);
		}
		else if (event < 7 && node != null) {
			node.frozenUntil = cluster.now + random.nextInt(5000);
		}
		else if (event < 8) {
			cluster.apply(new PauseMethod(method, random.nextBoolean()));
		}
		else if (event < 9) {
			cluster.apply(new LimitKeys(method, "", random.nextInt(3) * 4));
		}
		else if (event < 10 && cluster.table.queues != null) {
			cluster.apply(new Declare(Set.of(method), Set.of()));
		}
		else if (event < 12) {
			open.stream().filter((id) -> random.nextInt(10) == 0).forEach((id) -> cluster.apply(new Cancel(id)));
		}
		else if (event < 14) {
			open.stream().filter((id) -> random.nextInt(3) == 0).forEach(cluster.failing::add);
		}
		else {
			cluster.enqueue(method, 1 + random.nextInt(20), DURATIONS[random.nextInt(DURATIONS.length)]);
		}
	}

	private void check(WorkTable table, WorkCommand<?> command) {
		if (table.queues == null) {
			return;
		}
		Map<String, Map<Long, Integer>> held = new HashMap<>();
		Map<State, Integer> states = new HashMap<>();
		Reports reports = new Reports(table, 0);
		table.works().forEach((id, work) -> {
			if (work.worker != Work.NONE) {
				held.computeIfAbsent(work.method, (first) -> new HashMap<>()).merge(work.worker, 1, Integer::sum);
			}
			states.merge(reports.state(id, work), 1, Integer::sum);
			checkPlace(table, id, work, command);
		});
		reports.count().forEach((state, count) -> assertThat(count).isEqualTo(states.getOrDefault(state, 0)));
		for (Limit job : SimulatedWorkers.JOBS) {
			table.queues(job.method()::equals).forEach((queue) -> {
				assertThat(queue.held).isEqualTo(held.getOrDefault(job.method(), Map.of()));
				assertThat(queue.heads()).as("could run after %s", command).noneMatch((id) -> canRun(table, queue, id));
			});
		}
		assertThat(table.works().values())
			.filteredOn((work) -> work.method.equals("few") && work.worker != Work.NONE && !work.cancelling)
			.hasSizeLessThanOrEqualTo(3);
	}

	private void checkPlace(WorkTable table, String id, Work work, WorkCommand<?> command) {
		boolean ready = work.worker != Work.NONE || table.isQueued(id, work);
		// A job that a new limit has put behind others of its key loses its place at the
		// hand-out. One report may do that, end one of the others, and queue it again.
		boolean keeps = ready && table.keyLimits.holders(id, work).isEmpty();
		Long before = keeps ? this.places.put(id, work.place) : this.places.remove(id);
		if (ready != (work.place != null) || (ready && before != null && !before.equals(work.place))) {
			throw new AssertionError(
					"%s has the place %s instead of %s after %s".formatted(id, work.place, before, command));
		}
	}

	private static boolean canRun(WorkTable table, MethodQueue queue, String id) {
		Work work = table.work(id);
		Gate gate = table.gates().get(work.method);
		List<Long> workers = table.workersWith(work.method);
		return (gate == null || work.cancelling || gate.hasVacancy(queue.expected.size())) && workers.stream()
			.anyMatch((worker) -> queue.hasRoom(worker) && (worker != work.failedAt || workers.size() == 1));
	}

}
