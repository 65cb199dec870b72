package io.omnipaxos.benchmarks.cluster;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.benchmarks.system.NodeSettings;
import io.omnipaxos.benchmarks.system.ReplicatedSystem;
import io.omnipaxos.benchmarks.system.SystemKind;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node in its own process. It reads commands from its standard input, one per line, and
 * exits at the end of the input. So it also exits when the benchmark is killed.
 */
public final class NodeMain {

	private static final Logger LOGGER = LoggerFactory.getLogger(NodeMain.class);

	private final ReplicatedSystem system;

	private final PrintStream answers;

	private @Nullable PacedLoad paced;

	private @Nullable LeaderLoad shared;

	private @Nullable WriteProbe probe;

	private Histogram recorded = new Histogram(1);

	private CompletableFuture<?> change = CompletableFuture.completedFuture(null);

	private NodeMain(ReplicatedSystem system, PrintStream answers) {
		this.system = system;
		this.answers = answers;
	}

	/** Runs the node described by the arguments, see {@link NodeArguments}. */
	public static void main(String[] args) throws IOException {
		PrintStream answers = System.out;
		System.setOut(System.err);
		BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		int status = 0;
		try {
			SystemKind kind = SystemKind.of(args[0]);
			NodeSettings settings = NodeArguments.parse(args);
			try (ReplicatedSystem system = kind.launch(settings)) {
				answers.println(Protocol.READY);
				new NodeMain(system, answers).obey(orders);
			}
		}
		catch (Exception ex) {
			LOGGER.error("The node has failed", ex);
			answers.println(Protocol.FAILED + " " + ex);
			status = 1;
		}
		// Some systems leave threads running that would prevent the process from exiting.
		System.exit(status);
	}

	private void obey(BufferedReader orders) throws IOException, InterruptedException {
		for (String line = orders.readLine(); line != null; line = orders.readLine()) {
			String[] order = line.split(" ");
			switch (order[0]) {
				case Protocol.LEADS -> this.answers.println(Protocol.LEADS + " " + this.system.leads());
				case Protocol.RUN -> run(Operation.WRITE, numbers(order));
				case Protocol.READ -> run(Operation.READ, numbers(order));
				case Protocol.RECORDED ->
					this.answers.println(Protocol.RECORDED + " " + HistogramText.format(this.recorded));
				case Protocol.STATUS -> this.answers.println(Protocol.STATUS + " "
						+ NodeStatus.of(this.system.decided(), Boolean.parseBoolean(order[1])).format());
				case Protocol.PACE -> pace(Integer.parseInt(order[1]), Integer.parseInt(order[2]));
				case Protocol.PROBE -> probe();
				case Protocol.LATENCIES -> latencies();
				case Protocol.SHARE -> share(Path.of(order[1]), Integer.parseInt(order[2]));
				case Protocol.REST -> {
					required(this.shared).close();
					this.answers.println(Protocol.REST);
				}
				case Protocol.HISTOGRAM -> this.answers
					.println(Protocol.HISTOGRAM + " " + HistogramText.format(required(this.shared).latencies()));
				case Protocol.CHANGE -> {
					this.change = this.system.changeMembers(NodeArguments.parsePids(order[1]));
					this.answers.println(Protocol.CHANGE);
				}
				case Protocol.CHANGED -> this.answers.println(Protocol.CHANGED + " " + changeStatus());
				case Protocol.EXIT -> {
					return;
				}
				default -> throw new IllegalArgumentException("Not an order: " + line);
			}
		}
	}

	private void probe() {
		if (this.probe == null) {
			this.probe = new WriteProbe(this.system);
		}
		this.answers.println(Protocol.PROBE + " " + this.probe.take());
	}

	private static int[] numbers(String[] order) {
		return Arrays.stream(order).skip(1).mapToInt(Integer::parseInt).toArray();
	}

	/**
	 * Runs a load. The arguments are the pending appends, bytes per entry, seconds to
	 * warm up, and seconds to measure.
	 */
	private void run(Operation operation, int[] order) throws InterruptedException {
		Load load = new Load(this.system, operation, order[0], order[1]);
		load.start();
		pause(System.nanoTime(), order[2]);
		long failuresBefore = load.failures();
		this.answers.println(Protocol.MEASURING);
		load.measure();
		long began = System.nanoTime();
		StringBuilder eachSecond = new StringBuilder();
		long before = 0;
		for (int second = 1; second <= order[3]; second++) {
			pause(began, second);
			long completed = load.completed();
			eachSecond.append(' ').append(completed - before);
			before = completed;
		}
		this.recorded = load.measured();
		double seconds = (System.nanoTime() - began) / 1e9;
		this.answers.println(Protocol.MEASURED + eachSecond);
		long failures = load.failures() - failuresBefore;
		load.stop();
		this.answers.println(Protocol.RESULT + " " + Sample.of(this.recorded, seconds, failures).format());
	}

	/** Appends at a constant rate from now on, or stops appending if the rate is zero. */
	private void pace(int perSecond, int entryBytes) {
		if (this.paced != null) {
			this.paced.close();
			this.paced = null;
		}
		if (perSecond > 0) {
			this.paced = new PacedLoad(this.system, perSecond, entryBytes);
		}
		this.answers.println(Protocol.PACE);
	}

	/** Reports the latencies of the constant load since the previous report. */
	private void latencies() {
		PacedLoad load = required(this.paced);
		Histogram latencies = load.latencies();
		double seconds = (latencies.getEndTimeStamp() - latencies.getStartTimeStamp()) / 1e3;
		this.answers.println(Protocol.LATENCIES + " " + Sample.of(latencies, seconds, load.failures()).format());
	}

	private static <T> T required(@Nullable T load) {
		return Objects.requireNonNull(load, "There is no constant load");
	}

	/** Makes the appends of the shared schedule while this node is the leader. */
	private void share(Path schedule, int entryBytes) throws IOException {
		if (this.shared != null) {
			this.shared.close();
		}
		this.shared = new LeaderLoad(this.system, SharedSchedule.follow(schedule), entryBytes);
		this.answers.println(Protocol.SHARE);
	}

	private ChangeStatus changeStatus() {
		if (!this.change.isDone()) {
			return ChangeStatus.UNDER_WAY;
		}
		return this.change.handle((done, failure) -> {
			if (failure != null) {
				LOGGER.warn("The members were not changed", failure);
			}
			return (failure != null) ? ChangeStatus.FAILED : ChangeStatus.DONE;
		}).join();
	}

	private static void pause(long since, int seconds) throws InterruptedException {
		long until = since + seconds * 1_000_000_000L;
		for (long left = until - System.nanoTime(); left > 0; left = until - System.nanoTime()) {
			TimeUnit.NANOSECONDS.sleep(left);
		}
	}

}
