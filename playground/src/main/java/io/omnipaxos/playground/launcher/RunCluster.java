package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Builds the sample, starts it as a cluster of processes, and stops them on Ctrl-C. It
 * runs in the top directory of the project.
 */
public final class RunCluster {

	/** Has the ID of the process that builds and starts nodes here. */
	private static final Path LOCK = Options.DATA.resolve("run-cluster.pid");

	private static final Path PLAYGROUND = Path.of("playground", "target", "playground.jar");

	private RunCluster() {
	}

	/** Takes the words of {@code run-cluster --help}. */
	public static void main(String[] args) throws Exception {
		List<String> words = List.of(args);
		try {
			if (words.contains("-h") || words.contains("--help")) {
				System.out.print(Options.USAGE);
			}
			else {
				run(Options.parse(words));
			}
		}
		catch (Failure ex) {
			System.err.println("run-cluster: " + ex.getMessage());
			System.exit(1);
		}
	}

	private static void run(Options options) throws Exception {
		Cluster cluster = new Cluster(options.size(), options.data());
		if (options.restart()) {
			restart(cluster, options.chosen());
			return;
		}
		Files.createDirectories(options.data());
		try (FileChannel lock = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
			take(lock);
			if (options.playground()) {
				new Port(0).requireFree();
			}
			cluster.requireStopped();
			Build.runIfNeeded();
			Sample.unpackIfNeeded();
			if (options.playground()) {
				play(options);
			}
			else {
				serve(cluster, options.size());
			}
		}
	}

	private static void restart(Cluster cluster, List<Integer> chosen) throws IOException {
		if (!cluster.isRunning()) {
			throw new Failure("no such cluster runs here: type %s first, in another terminal".formatted(Hints.start()));
		}
		if (!Files.exists(Sample.JAR)) {
			throw new Failure("%s is gone, so no node could start again. Stop the cluster, and type %s"
				.formatted(Sample.JAR, Hints.start()));
		}
		cluster.restart(chosen, RunCluster::isLocked);
	}

	private static boolean isLocked() {
		try (FileChannel lock = FileChannel.open(LOCK, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
			return lock.tryLock(Integer.MAX_VALUE, 1, false) == null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Two launchers would write the same files. The lock is behind the text, because
	 * Windows lets nobody read what is locked.
	 */
	private static void take(FileChannel lock) throws IOException {
		if (lock.tryLock(Integer.MAX_VALUE, 1, false) == null) {
			throw new Failure("another one runs here: process " + Files.readString(LOCK).strip());
		}
		lock.truncate(0).write(StandardCharsets.US_ASCII.encode(ProcessHandle.current().pid() + "\n"));
	}

	private static void serve(Cluster cluster, int size) throws IOException, InterruptedException {
		AtomicBoolean ending = new AtomicBoolean();
		Thread hook = new Thread(() -> stop(cluster, !ending.getAndSet(true)));
		Runtime.getRuntime().addShutdownHook(hook);
		try {
			cluster.start();
			System.out.print(Hints.tour(cluster.started(), size));
			cluster.supervise();
		}
		finally {
			// After a signal, the end of a node is no failure, and the hook ends the JVM.
			if (ending.getAndSet(true)) {
				hook.join();
			}
		}
	}

	private static void stop(Cluster cluster, boolean signalled) {
		if (signalled) {
			System.out.printf("%nStopping ...%n");
		}
		try {
			cluster.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		// The JVM would report the signal as a failure.
		if (signalled) {
			Runtime.getRuntime().halt(0);
		}
	}

	/** The playground runs in this process, so that it gets the signal to stop. */
	private static void play(Options options) throws Exception {
		try (URLClassLoader jar = new URLClassLoader(new URL[] { PLAYGROUND.toUri().toURL() })) {
			String[] arguments = { String.valueOf(options.size()), Sample.JAR.toString(), options.data().toString() };
			jar.loadClass("io.omnipaxos.playground.Playground")
				.getMethod("main", String[].class)
				.invoke(null, (Object) arguments);
			Thread.currentThread().join();
		}
	}

}
