package io.omnipaxos.sample.kv;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.sample.faults.FragileApplication;
import org.jspecify.annotations.Nullable;

import static org.awaitility.Awaitility.await;

/**
 * A node of the sample in a separate process: the executable jar, started like by a user.
 * Always ends with the tests.
 */
class SampleNode implements AutoCloseable {

	private static final Duration START_TIMEOUT = Duration.ofSeconds(180);

	private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

	/** Options for a fast start, even if the process remains slower afterwards. */
	static final List<String> JAVA = List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
			"-Xmx256m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");

	/** The executable jar, as users start it. */
	static final List<String> JAR = List.of("-jar", System.getProperty("sample.jar", ""));

	/** The same application, with options for faults. */
	static final List<String> FRAGILE = List.of("-cp", System.getProperty("java.class.path"),
			FragileApplication.class.getName());

	private final Site site;

	private final Path log;

	private final List<String> arguments;

	private final Thread reaper = new Thread(this::kill);

	private List<String> program;

	private @Nullable Process process;

	SampleNode(Site site, Path log, List<String> program, List<String> arguments) {
		this.site = site;
		this.log = log;
		this.program = List.copyOf(program);
		this.arguments = List.copyOf(arguments);
		Runtime.getRuntime().addShutdownHook(this.reaper);
	}

	int port() {
		return this.site.port();
	}

	KvClient client() {
		return new KvClient(this.site.host(), this.site.port());
	}

	/** Returns the system's id of the process. */
	long processId() {
		return running().pid();
	}

	/** Uses another version of the application for the next start. */
	void become(List<String> version) {
		this.program = List.copyOf(version);
	}

	/** Starts the process, without waiting until it is ready. */
	void start() {
		List<String> command = new ArrayList<>(this.site.inside());
		command.addAll(JAVA);
		command.addAll(this.program);
		command.addAll(this.arguments);
		try {
			File output = Files.createDirectories(this.log.getParent()).resolve(this.log.getFileName()).toFile();
			this.process = new ProcessBuilder(command).redirectErrorStream(true)
				.redirectOutput(ProcessBuilder.Redirect.appendTo(output))
				.start();
			Launches.ofThisTest().watch(this.process, this.site);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Waits until the node has a leader and all decided entries. */
	void awaitHealthy() {
		awaitStatus("actuator/health", 200);
	}

	/** Waits until the node answers local reads, healthy or not. */
	void awaitServing() {
		awaitStatus("kv?consistency=local", 200);
	}

	private void awaitStatus(String path, int status) {
		KvClient client = client();
		await().atMost(START_TIMEOUT).pollInterval(Duration.ofMillis(200)).until(() -> {
			if (!running().isAlive()) {
				throw new IllegalStateException("The node on port %d has ended: %s".formatted(port(), output()));
			}
			return answers(client, path, status);
		});
	}

	private static boolean answers(KvClient client, String path, int status) {
		try {
			return client.get(path).status() == status;
		}
		catch (IOException ex) {
			return false;
		}
	}

	boolean isAlive() {
		return this.process != null && this.process.isAlive();
	}

	/** Waits until the process has ended. */
	int awaitExit() {
		return exitOf(running(), START_TIMEOUT);
	}

	/** {@code kill -9}: the process can't run any more code. */
	void kill() {
		if (this.process != null) {
			exitOf(this.process.destroyForcibly(), STOP_TIMEOUT);
		}
	}

	/** Stops the process gracefully, like Ctrl-C. */
	int stop() {
		return stop(STOP_TIMEOUT);
	}

	int stop(Duration patience) {
		Process stopping = running();
		stopping.destroy();
		return exitOf(stopping, patience);
	}

	/** Suspends the process until {@link #resume}. Its connections stay open. */
	void pause() {
		signal("STOP");
		// On Linux, all threads keep running until one of them has taken the signal.
		Path status = Path.of("/proc", Long.toString(running().pid()), "status");
		await().atMost(STOP_TIMEOUT)
			.pollInterval(Duration.ofMillis(1))
			.until(() -> !Files.exists(status) || Files.readString(status).contains("(stopped)"));
	}

	void resume() {
		signal("CONT");
	}

	private void signal(String name) {
		try {
			Process kill = new ProcessBuilder("sh", "-c", "kill -%s %d".formatted(name, running().pid())).inheritIO()
				.start();
			int exit = exitOf(kill, STOP_TIMEOUT);
			if (exit != 0) {
				throw new IllegalStateException("Could not send SIG" + name);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the output of the process. */
	String output() {
		try {
			return Files.readString(this.log);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		kill();
		Runtime.getRuntime().removeShutdownHook(this.reaper);
	}

	private Process running() {
		if (this.process == null) {
			throw new IllegalStateException("Not started");
		}
		return this.process;
	}

	private static int exitOf(Process process, Duration timeout) {
		try {
			if (!process.waitFor(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
				throw new IllegalStateException(
						"Process %d goes on for more than %s".formatted(process.pid(), timeout));
			}
			return process.exitValue();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * The place of a node.
	 *
	 * @param host address on which it listens
	 * @param port port on which it listens
	 * @param inside prefix of a command that has to run there
	 */
	record Site(String host, int port, List<String> inside) {

		static Site here(int port) {
			return new Site("127.0.0.1", port, List.of());
		}

	}

}
