package io.omnipaxos.benchmarks.database;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Three processes of an {@link Instance}, with the same library. */
final class Instances implements AutoCloseable {

	static final int COUNT = 3;

	static final String STOP = "stop";

	static final String FILL = "fill";

	static final String DONE = "done";

	private final List<Process> processes = new ArrayList<>();

	/**
	 * Starts the first one alone, as it creates the tables.
	 * @param row one of the rows whose settings they get
	 */
	void start(Library library, Row row, String url, Path board, List<String> jvmOptions) throws IOException {
		List<String> command = new ArrayList<>();
		command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
		command.addAll(jvmOptions);
		command.addAll(List.of("-cp", System.getProperty("java.class.path"), Instance.class.getName(), library.name(),
				url, board.toString(), row.name()));
		ProcessBuilder instance = new ProcessBuilder(command).redirectError(Redirect.INHERIT);
		this.processes.add(instance.start());
		awaitConfirmations(this.processes);
		while (this.processes.size() < COUNT) {
			this.processes.add(instance.start());
		}
		awaitConfirmations(this.processes.subList(1, COUNT));
	}

	void call(Row row, int callers) throws IOException {
		divide(row.name(), callers);
	}

	void stopCalls() throws IOException {
		divide(STOP, 0);
	}

	void enqueueShort(int jobs) throws IOException {
		divide(FILL, jobs);
	}

	private void divide(String order, int amount) throws IOException {
		for (int i = 0; i < COUNT; i++) {
			int share = (amount + COUNT - 1 - i) / COUNT;
			this.processes.get(i).outputWriter(StandardCharsets.UTF_8).append(order + " " + share + "\n").flush();
		}
		awaitConfirmations(this.processes);
	}

	/** Options of the JVM may cause other lines. */
	private static void awaitConfirmations(List<Process> processes) {
		for (Process process : processes) {
			if (process.inputReader(StandardCharsets.UTF_8).lines().noneMatch(DONE::equals)) {
				throw ended();
			}
		}
	}

	void checkAlive() {
		if (!this.processes.stream().allMatch(Process::isAlive)) {
			throw ended();
		}
	}

	private static IllegalStateException ended() {
		return new IllegalStateException("An instance has ended. Its output is above");
	}

	Stream<ProcessHandle> handles() {
		return this.processes.stream().map(Process::toHandle);
	}

	@Override
	public void close() {
		this.processes.forEach(Process::destroyForcibly);
		this.processes.forEach((process) -> process.onExit().join());
	}

}
