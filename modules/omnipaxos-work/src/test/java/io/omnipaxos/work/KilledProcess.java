package io.omnipaxos.work;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.storage.file.FileStorageFactory;

/** A process with works, of one of two releases, that is killed while it runs them. */
final class KilledProcess {

	static final int WORKS = 5;

	static final int STEPS = 20;

	private KilledProcess() {
	}

	/**
	 * Runs works, and never ends.
	 * @param args directory of the files, and the release
	 */
	public static void main(String[] args) {
		WorkRunner runner = start(Path.of(args[0]), Boolean.parseBoolean(args[1]));
		for (int i = 0; i < WORKS; i++) {
			runner.work().start("work-" + i, "job", i).join();
		}
		System.out.println("started");
		new CompletableFuture<>().join();
	}

	/** Starts a node of a release on its files. */
	static WorkRunner start(Path directory, boolean next) {
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1))))
			.storage(new FileStorageFactory(directory.resolve("log"), "works", new NodeId(1)))
			.tickInterval(Duration.ofMillis(5))
			.log(ClusterLocks.log())
			.log(WorkRunner.log())
			.build();
		WorkRunner runner = new WorkRunner(node, ClusterLocks.on(node, Duration.ofHours(1)));
		Path calls = directory.resolve("calls");
		new OwnRelease(next ? new NextRelease(calls) : new FirstRelease(calls)).addTo(runner);
		node.start();
		runner.start();
		return runner;
	}

	/** Runs a process for some time, and kills it. */
	static void runAndKill(Path directory, boolean next, long millis) throws IOException, InterruptedException {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), KilledProcess.class.getName(),
				directory.toString(), Boolean.toString(next))
			.redirectErrorStream(true)
			.start();
		try (BufferedReader output = process.inputReader()) {
			String line = output.readLine();
			while (line != null && !line.equals("started")) {
				line = output.readLine();
			}
			process.waitFor(millis, TimeUnit.MILLISECONDS);
		}
		finally {
			process.destroyForcibly().waitFor();
		}
	}

	/** Writes down each call of a step. */
	private static int call(Path calls, Integer work, String step, String key) {
		try {
			Files.write(calls, List.of("%s %s %s".formatted(work, step, key)), StandardOpenOption.CREATE,
					StandardOpenOption.APPEND);
			return 1;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** The first release. */
	record FirstRelease(Path calls) {

		@Durable(name = "job")
		int run(Integer work, Steps steps) {
			int sum = 0;
			for (int i = 0; i < STEPS; i++) {
				if (i == STEPS - 1) {
					// So a step is left, however late the process is killed.
					steps.await("finish", Boolean.class);
				}
				String step = "step-" + i;
				sum += steps.run(step, int.class, (key) -> call(this.calls, work, step, key));
				steps.sleep("pause-" + i, Duration.ofMillis(20));
			}
			return sum;
		}

	}

	/** The next one takes the steps in another order, and has one more. */
	record NextRelease(Path calls) {

		@Durable(name = "job")
		int run(Integer work, Steps steps) {
			int sum = 0;
			steps.run("new", (key) -> call(this.calls, work, "new", key));
			for (int i = STEPS - 1; i >= 0; i--) {
				String step = "step-" + i;
				sum += steps.run(step, int.class, (key) -> call(this.calls, work, step, key));
			}
			return sum;
		}

	}

}
