package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.benchmarks.system.SystemKind;
import org.HdrHistogram.Histogram;

import org.springframework.util.FileSystemUtils;

/**
 * Replaces nodes of a cluster under half of its maximum load: first a follower, then the
 * leader, and then a majority. Each system uses its own way to change the members.
 */
public final class MembersBenchmark {

	private static final List<SystemKind> SYSTEMS = List.of(SystemKind.OMNIPAXOS_FILE, SystemKind.JRAFT,
			SystemKind.JGROUPS_RAFT, SystemKind.RATIS);

	private static final int ENTRY_BYTES = 128;

	private static final int OUTSTANDING = 1024;

	private static final int FILL_SECONDS = 5;

	private static final int SECONDS_BEFORE = 5;

	/** Total number of new nodes. */
	private static final int SPARES = 4;

	/** Maximum lag of a new node at which it counts as up to date. */
	private static final double CLOSE_SECONDS = 0.1;

	private static final long GLANCE_MILLIS = 100;

	private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

	private final SystemKind kind;

	private final ClusterProcesses cluster;

	private final Path scheduleFile;

	private final int perSecond;

	/** Duration of the measurement before each replacement. */
	private final int secondsBefore;

	private final SharedSchedule schedule;

	/** Starts to append at a constant rate, whichever node leads. */
	MembersBenchmark(SystemKind kind, ClusterProcesses cluster, Path directory, int perSecond, int secondsBefore)
			throws IOException {
		this.secondsBefore = secondsBefore;
		this.kind = kind;
		this.cluster = cluster;
		this.perSecond = perSecond;
		this.scheduleFile = directory.resolve("schedule");
		this.schedule = SharedSchedule.begin(this.scheduleFile, perSecond);
		cluster.nodes().forEach(this::takePart);
	}

	/**
	 * Runs the benchmark. The arguments are the initial number of entries in the log,
	 * with a default of a million, and the systems.
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		long entries = (args.length > 0) ? Long.parseLong(args[0]) : 1_000_000;
		List<SystemKind> kinds = (args.length > 1) ? Arrays.stream(args).skip(1).map(SystemKind::of).toList() : SYSTEMS;
		System.out.print(Replacement.HEAD);
		for (SystemKind kind : kinds) {
			try {
				measure(kind, entries);
			}
			catch (IllegalStateException ex) {
				System.out.println(Replacement.failed(kind, String.valueOf(ex.getMessage())));
			}
		}
	}

	private static void measure(SystemKind kind, long entries) throws IOException, InterruptedException {
		Path directory = Files.createTempDirectory(
				Files.createDirectories(Path.of("benchmarks/target/clusters").toAbsolutePath()), "members-");
		List<String> jvm = Stream.concat(Stream.of("-Xms1g", "-Xmx1g"), SystemKind.JVM_OPTIONS.stream()).toList();
		try (ClusterProcesses cluster = new ClusterProcesses(kind, 3, SPARES, directory, jvm)) {
			int half = (int) (fill(cluster.leader(), entries) / 2);
			MembersBenchmark benchmark = new MembersBenchmark(kind, cluster, directory, half, SECONDS_BEFORE);
			System.out.println(benchmark.replace("a follower", cluster.leader(), false, 1).line());
			System.out.println(benchmark.replace("the leader", cluster.leader(), true, 0).line());
			System.out.println(benchmark.replace("a majority", cluster.leader(), true, 1).line());
		}
		FileSystemUtils.deleteRecursively(directory);
	}

	/**
	 * Appends until the log has the given number of entries, and returns the last rate.
	 */
	private static double fill(NodeProcess leader, long entries) {
		double perSecond = 0;
		while (leader.status(false).decided() < entries) {
			leader.order("%s %s %s 0 %s".formatted(Protocol.RUN, OUTSTANDING, ENTRY_BYTES, FILL_SECONDS));
			leader.await(Protocol.MEASURING);
			leader.await(Protocol.MEASURED, FILL_SECONDS);
			perSecond = Sample.parse(leader.await(Protocol.RESULT)).perSecond();
		}
		return perSecond;
	}

	private void takePart(NodeProcess node) {
		node.ask("%s %s %s".formatted(Protocol.SHARE, this.scheduleFile, ENTRY_BYTES));
	}

	/**
	 * Starts new nodes, replaces others by them, and stops those. The pause and the
	 * latencies are measured from the start of the new nodes until all delayed appends
	 * are answered.
	 */
	Replacement replace(String what, NodeProcess leader, boolean leaderGoes, int followersGo)
			throws IOException, InterruptedException {
		List<NodeProcess> before = this.cluster.nodes();
		List<NodeProcess> gone = new ArrayList<>(leaderGoes ? List.of(leader) : List.of());
		before.stream().filter((node) -> node != leader).limit(followersGo).forEach(gone::add);

		SentBytes sent = new SentBytes(leader.processId());
		latencies(before);
		long failuresBefore = this.schedule.failures();
		long sentAtFirst = sent.look();
		TimeUnit.SECONDS.sleep(this.secondsBefore);
		double usuallyEachSecond = (double) (sent.look() - sentAtFirst) / this.secondsBefore;
		Histogram usual = latencies(before);

		this.schedule.listenAnew();
		List<NodeProcess> fresh = start(leader, before, gone.size());
		long began = System.nanoTime();
		long sentBefore = sent.look();
		List<NodeProcess> after = Stream.concat(before.stream(), fresh.stream())
			.filter((node) -> !gone.contains(node))
			.toList();
		change(leader, after.stream().map(NodeProcess::pid));
		awaitEverything(before, fresh);
		double seconds = (System.nanoTime() - began) / 1e9;
		long sentMeanwhile = sent.look() - sentBefore;

		gone.forEach((node) -> node.ask(Protocol.REST));
		Histogram meanwhile = latencies(gone);
		gone.forEach(this.cluster::stop);
		this.cluster.leader();
		awaitNothingDue();
		meanwhile.add(latencies(after));
		return new Replacement(this.kind, what, this.perSecond, this.schedule.longestSilence(), seconds, sentMeanwhile,
				(long) (usuallyEachSecond * seconds), meanwhile, usual, this.schedule.failures() - failuresBefore);
	}

	/** Starts new nodes. Some systems require that they are added before. */
	private List<NodeProcess> start(NodeProcess leader, List<NodeProcess> members, int count)
			throws IOException, InterruptedException {
		List<Integer> pids = members.stream().map(NodeProcess::pid).toList();
		if (this.kind.addsBeforeStart()) {
			IntStream added = IntStream.rangeClosed(1, count).map((i) -> this.cluster.lastPid() + i);
			change(leader, Stream.concat(pids.stream(), added.boxed()));
		}
		List<NodeProcess> fresh = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			fresh.add(this.cluster.start(pids));
		}
		fresh.forEach(NodeProcess::awaitReady);
		fresh.forEach(this::takePart);
		return fresh;
	}

	/**
	 * Changes the members, and waits for the result. A failed change is repeated, as an
	 * operator would do.
	 */
	private static void change(NodeProcess leader, Stream<Integer> members) throws InterruptedException {
		String order = Protocol.CHANGE + " " + String.join(",", members.map(String::valueOf).toList());
		long until = System.nanoTime() + PATIENCE_NANOS;
		ChangeStatus status = ChangeStatus.FAILED;
		while (status != ChangeStatus.DONE) {
			if (System.nanoTime() > until) {
				throw new IllegalStateException("The members do not change");
			}
			if (status == ChangeStatus.FAILED) {
				leader.ask(order);
			}
			TimeUnit.MILLISECONDS.sleep(GLANCE_MILLIS);
			status = ChangeStatus.valueOf(leader.ask(Protocol.CHANGED));
		}
	}

	private void awaitEverything(List<NodeProcess> before, List<NodeProcess> fresh) throws InterruptedException {
		long until = System.nanoTime() + PATIENCE_NANOS;
		long lacking = lacking(before, fresh);
		while (lacking > this.perSecond * CLOSE_SECONDS) {
			if (System.nanoTime() > until) {
				throw new IllegalStateException("A new node still lacks %s entries".formatted(lacking));
			}
			TimeUnit.MILLISECONDS.sleep(GLANCE_MILLIS);
			lacking = lacking(before, fresh);
		}
	}

	/** Returns the lag of the slowest new node, in entries. */
	private static long lacking(List<NodeProcess> before, List<NodeProcess> fresh) {
		long least = fresh.stream().mapToLong((node) -> node.status(false).decided()).min().orElseThrow();
		return before.stream().mapToLong((node) -> node.status(false).decided()).max().orElseThrow() - least;
	}

	/** Waits until the appends that were due during a pause are made. */
	private void awaitNothingDue() throws InterruptedException {
		long until = System.nanoTime() + PATIENCE_NANOS;
		while (this.schedule.isLate()) {
			if (System.nanoTime() > until) {
				throw new IllegalStateException("The new members can't handle half of the load");
			}
			TimeUnit.MILLISECONDS.sleep(GLANCE_MILLIS);
		}
	}

	private static Histogram latencies(List<NodeProcess> nodes) {
		Histogram all = new Histogram(2);
		nodes.forEach((node) -> all.add(HistogramText.parse(node.ask(Protocol.HISTOGRAM))));
		return all;
	}

}
