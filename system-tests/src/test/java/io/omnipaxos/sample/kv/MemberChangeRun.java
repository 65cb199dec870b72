package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.sample.kv.ChangingCluster.Configuration;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Changes the members of a cluster of three, like an operator, during all kinds of
 * faults: sends the request to any node, and repeats it until it is complete. Clients use
 * all running nodes. After each change, no data may be lost, duplicated or wrong.
 */
final class MemberChangeRun {

	private static final int SOME_WRITES = 50;

	/**
	 * A busy machine needs a long time to start a node, which may be killed soon after.
	 */
	private static final Duration PATIENCE = Duration.ofMinutes(4);

	/** Lets some faults begin before the first request. */
	private static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

	private static final String SECRET = "--omnipaxos.transport.secret=what every node of it knows by now";

	private final ChangingCluster cluster;

	private final Random random;

	/** Initial settings of each node; nodes whose storage was deleted get new ones. */
	private final Map<Integer, Configuration> begun = new HashMap<>();

	private Configuration present = new Configuration(1, "1,2,3");

	private List<Integer> members = List.of(1, 2, 3);

	private int number;

	private long logEnd;

	/** Starts the first three nodes. */
	MemberChangeRun(ChangingCluster cluster, Random random) {
		this.cluster = cluster;
		this.random = random;
		this.members.forEach(this::start);
		this.members.forEach((pid) -> cluster.node(pid).awaitHealthy());
	}

	/** Makes a single change, or one and its reverse. */
	void run(Kind kind) throws IOException {
		int leader = leader();
		List<Integer> followers = shuffled(this.members.stream().filter((pid) -> pid != leader).toList());
		List<Integer> others = shuffled(IntStream.rangeClosed(1, ChangingCluster.PIDS)
			.filter((pid) -> !this.members.contains(pid))
			.boxed()
			.toList());
		switch (kind) {
			case FOLLOWER_REPLACED -> change(kind, others.subList(0, 1), followers.subList(0, 1));
			case LEADER_REPLACED -> change(kind, others.subList(0, 1), List.of(leader));
			case TWO_REPLACED -> change(kind, others, shuffled(this.members).subList(0, 2));
			case STORAGE_LOST -> change(kind, shuffled(this.members).subList(0, 1), List.of());
			case ONE_AND_THREE_AGAIN -> {
				change(kind, List.of(), shuffled(this.members).subList(0, 2));
				change(kind, others, List.of());
			}
		}
	}

	private void change(Kind kind, List<Integer> added, List<Integer> removed) throws IOException {
		this.number++;
		this.cluster.chronicle().note("%d. %s: %s, add %s, remove %s", this.number, kind, this.present, added, removed);
		long begin = System.nanoTime();
		added.stream().filter((pid) -> !this.members.contains(pid)).forEach(this::start);
		List<SampleNode> running = this.cluster.pids().stream().map(this.cluster::node).toList();
		KvWorkload workload = new KvWorkload(running, this.random.nextLong());
		try (workload) {
			workload.awaitWrites(SOME_WRITES);
			added.stream().filter(this.members::contains).forEach(this::loseStorage);
			try (Troubles troubles = new Troubles(this.cluster, this.random.nextLong())) {
				Pause.of(Duration.ofMillis(this.random.nextLong(LONGEST_DELAY.toMillis())));
				askUntilDone(added, removed, troubles);
			}
			this.members.forEach((pid) -> this.cluster.node(pid).awaitHealthy());
			workload.awaitWrites(SOME_WRITES);
		}
		this.cluster.chronicle()
			.note("done after %d ms, %d ms without an answered write: %s",
					Duration.ofNanos(System.nanoTime() - begin).toMillis(), workload.history().longestGap().toMillis(),
					workload.outcomes());
		check(workload);
		removed.forEach(this::stop);
	}

	private void askUntilDone(List<Integer> added, List<Integer> removed, Troubles troubles) {
		Map<String, String> change = new HashMap<>();
		change.put("add", pids(added));
		change.put("remove", pids(removed));
		change.values().removeIf(String::isEmpty);
		TreeSet<Integer> wanted = new TreeSet<>(this.members);
		wanted.removeAll(removed);
		wanted.addAll(added);
		JsonNode done = await().atMost(PATIENCE)
			.ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> ask(shuffled(this.cluster.pids()).get(0), change, troubles), KvClient.Answer::isOk)
			.body();
		this.members = done.get("nodes").valueStream().map(JsonNode::intValue).toList();
		assertThat(this.members).containsExactlyInAnyOrderElementsOf(wanted);
		this.present = new Configuration(done.get("configurationId").intValue(), pids(this.members));
	}

	private KvClient.Answer ask(int pid, Map<String, String> change, Troubles troubles) throws IOException {
		troubles.disturb(pid);
		KvClient.Answer answer = this.cluster.client(pid).operate(change);
		this.cluster.chronicle().note("node %d says %d %s", pid, answer.status(), answer.body());
		assertThat(answer.status()).as("what node %d says to %s: %s", pid, change, answer).isIn(200, 503);
		return answer;
	}

	private void check(KvWorkload workload) throws IOException {
		assertThat(workload.outcomes().keySet())
			.allSatisfy((outcome) -> assertThat(outcome).matches("(read|write) (ok|not connected|no answer|503 .+)"));
		KvHistory history = workload.history();
		history.keysNotLinearizable()
			.forEach((key) -> history.calls()
				.stream()
				.filter((call) -> call.key().equals(key))
				.forEach((call) -> this.cluster.chronicle().note("not linearizable: %s", call)));
		List<SampleNode> nodes = this.members.stream().map(this.cluster::node).toList();
		assertThat(LogCheck.values(nodes.get(0), this.logEnd))
			.as("values in the log, each of which may have been written")
			.isSubsetOf(history.writes().stream().map(KvHistory.Call::value).collect(Collectors.toSet()));
		this.logEnd = LogCheck.check(nodes, history, this.logEnd);
	}

	/**
	 * Starts a node with its previous settings, or as a new one with the present members.
	 */
	private void start(int pid) {
		Configuration configuration = this.begun.computeIfAbsent(pid, (added) -> this.present);
		this.cluster.start(UnpackedSample.program(), configuration, List.of(pid), SECRET);
	}

	private void loseStorage(int pid) {
		this.cluster.node(pid).kill();
		this.cluster.loseDisk(pid);
		this.cluster.node(pid).start();
	}

	/**
	 * Nodes return as new ones. With its old data, a node would not find the log again if
	 * all members that it knew had been removed meanwhile.
	 */
	private void stop(int pid) {
		if (this.random.nextBoolean()) {
			this.cluster.stop(pid);
		}
		else {
			this.cluster.kill(pid);
		}
		this.cluster.loseDisk(pid);
		this.begun.remove(pid);
		this.cluster.chronicle().note("node %d is stopped, its storage deleted", pid);
	}

	private int leader() {
		return await().atMost(ChangingCluster.PATIENCE)
			.ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> this.cluster.client(this.members.get(0)).status().get("leader").intValue(),
					this.members::contains);
	}

	private List<Integer> shuffled(List<Integer> pids) {
		List<Integer> some = new ArrayList<>(pids);
		Collections.shuffle(some, this.random);
		return some;
	}

	private static String pids(List<Integer> nodes) {
		return nodes.stream().map(String::valueOf).collect(Collectors.joining(","));
	}

	/** How members change. */
	enum Kind {

		FOLLOWER_REPLACED, LEADER_REPLACED, TWO_REPLACED, STORAGE_LOST, ONE_AND_THREE_AGAIN

	}

}
