package io.omnipaxos.orders;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs a program again and again, each time in another order of its threads. Fray needs a
 * JDK whose own classes report to it, which is made once for each JDK and version.
 */
final class Fray {

	/** The limit for downloads, for jlink, and for the instrumentation of a program. */
	private static final Duration SET_UP = Duration.ofMinutes(10);

	private static final String OUTPUT = "output.txt";

	private static final List<String> OPTIONS = List.of("--run-config=cli", "--method=main", "--scheduler=pos",
			"--iter=1000000000", "--no-reset-class-loader", "--timeline-coverage=none", "--network-delegate-type=none",
			"--system-time-delegate-type=mock", "--virtual-time-delta=1000", "--no-ignore-timed-block");

	private final Path home;

	private final String jars;

	private Fray(Path home, String jars) {
		this.home = home;
		this.jars = jars;
	}

	/**
	 * Gets the jars, and instruments a copy of a JDK.
	 * @param pom names the jars
	 * @param directory keeps the copy for later runs
	 */
	static Fray install(Path jdk, Path pom, Path directory) throws IOException, InterruptedException {
		String jars = resolve(pom, "run", directory);
		String versions = jars + Files.readString(jdk.resolve("release"));
		Path home = directory.resolve("jdk-" + HexFormat.of().toHexDigits(versions.hashCode()));
		if (!Files.exists(home)) {
			Path unfinished = directory.resolve("jdk-unfinished");
			FileSystemUtils.deleteRecursively(unfinished);
			link(jdk, resolve(pom, "link", directory), unfinished);
			execute(List.of(jdk.resolve("bin/jar").toString(), "xf", find(jars, "fray-jvmti")), unfinished);
			Files.move(unfinished, home);
		}
		return new Fray(home, jars);
	}

	private static String resolve(Path pom, String profile, Path directory) throws IOException, InterruptedException {
		Path jars = directory.resolve(profile + "-jars.txt");
		execute(List.of("mvn", "-B", "-q", "-f", pom.toString(), "-P" + profile, "-Dmdep.outputFile=" + jars),
				directory);
		return Files.readString(jars);
	}

	/** Fray's plugin for Maven needs the folder jmods, which some JDKs lack. */
	private static void link(Path jdk, String plugin, Path output) throws IOException, InterruptedException {
		execute(List.of(jdk.resolve("bin/jlink").toString(), "-J-javaagent:" + find(plugin, "fray-instrumentation-jdk"),
				"-J--module-path=" + plugin, "-J--class-path=" + plugin,
				"-J--add-modules=org.pastalab.fray.instrumentation.jdk",
				"--add-modules=java.se,jdk.unsupported,jdk.management,jdk.net", "--fray-instrumentation",
				"--release-info", "add:IMPLEMENTOR=Fray", "--output=" + output), output.getParent());
	}

	private static String find(String jars, String name) {
		return Stream.of(jars.split(File.pathSeparator)).filter((jar) -> jar.contains(name)).findFirst().orElseThrow();
	}

	/**
	 * Tries orders until one fails or the time is over, and returns Fray's report.
	 * @param directory gets the output, and the recording of an order that fails
	 */
	String explore(String main, String argument, String classPath, Duration time, Path directory)
			throws IOException, InterruptedException {
		List<String> command = new ArrayList<>(
				List.of(this.home.resolve("bin/java").toString(), "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1",
						"-Xmx768m", "-Djava.io.tmpdir=" + directory, "-agentpath:" + this.home.resolve("libjvmti.so"),
						"-javaagent:" + find(this.jars, "fray-instrumentation-agent"), "-cp", this.jars,
						"org.pastalab.fray.core.MainKt"));
		command.addAll(OPTIONS);
		command.addAll(List.of("--clazz", main, "--args", argument, "--classpath", classPath, "--timeout",
				String.valueOf(time.toSeconds()), "-o", directory.resolve("report").toString()));
		Path report = directory.resolve("report/fray.log");
		int status = statusOf(command, directory, time.plus(SET_UP));
		assertThat(report).as("Report of Fray, which has ended with %s", status).exists();
		return Files.readString(report);
	}

	private static void execute(List<String> command, Path directory) throws IOException, InterruptedException {
		int status = statusOf(command, directory, SET_UP);
		assertThat(status).as("Status of %s: %s", command.get(0), Files.readString(directory.resolve(OUTPUT))).isZero();
	}

	private static int statusOf(List<String> command, Path directory, Duration limit)
			throws IOException, InterruptedException {
		Process process = new ProcessBuilder(command).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve(OUTPUT).toFile())
			.start();
		try {
			assertThat(process.waitFor(limit.toSeconds(), TimeUnit.SECONDS))
				.as("%s ends in time, in %s", command.get(0), directory)
				.isTrue();
			return process.exitValue();
		}
		finally {
			process.destroyForcibly();
		}
	}

}
