package io.omnipaxos.playground.launcher;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Builds the sample with Maven, if a source has changed. */
final class Build {

	static final Path JAR = Path.of("sample-kv-app", "target", "sample-kv-app.jar");

	/** It has the time of the last build, because the jar has that of the release. */
	static final Path BUILT = JAR.resolveSibling("run-cluster.built");

	private static final Pattern MODULE = Pattern.compile("Building (OmniPaxos.*) \\S+ +\\[([0-9/]+)]");

	private Build() {
	}

	static void runIfNeeded() throws IOException, InterruptedException {
		if (Files.exists(JAR) && Files.exists(BUILT) && !hasChanged(new File("."), false)) {
			return;
		}
		Process maven = startMaven();
		System.out.println("Building the sample. The first time, Maven downloads the libraries that it needs:");
		try (BufferedReader output = maven.inputReader()) {
			output.lines().forEach(Build::show);
		}
		if (maven.waitFor() != 0) {
			throw new Failure("the build has failed");
		}
		Files.writeString(BUILT, Instant.now().toString());
	}

	/** The time of a directory shows that a source in it was deleted. */
	private static boolean hasChanged(File file, boolean isSource) {
		if ((isSource || file.getName().equals("pom.xml")) && file.lastModified() > BUILT.toFile().lastModified()) {
			return true;
		}
		File[] children = Files.isSymbolicLink(file.toPath()) ? null : file.listFiles();
		return children != null && Stream.of(children)
			.filter((child) -> isSource || !Set.of(".git", "target", "data").contains(child.getName()))
			.anyMatch((child) -> hasChanged(child, isSource || child.toPath().endsWith(Path.of("src", "main"))));
	}

	/** It leaves out the tests, and the module that only they need. */
	private static Process startMaven() {
		try {
			return new ProcessBuilder(Platform.MAVEN, "-B", "-ntp", "-Dstyle.color=never", "-Dmaven.test.skip", "-pl",
					"sample-kv-app,playground,-:omnipaxos-test", "-am", "package")
				.redirectInput(ProcessBuilder.Redirect.INHERIT)
				.redirectError(ProcessBuilder.Redirect.INHERIT)
				.start();
		}
		catch (IOException ex) {
			throw new Failure("needs mvn: install Maven 3.10 or later. " + ex.getMessage());
		}
	}

	private static void show(String line) {
		Matcher module = MODULE.matcher(line);
		if (module.find()) {
			System.out.println("  " + module.group(2) + " " + module.group(1));
		}
		else if (line.startsWith("[ERROR]")) {
			System.err.println(line);
		}
	}

}
