package io.omnipaxos.test.specification;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.test.internal.Effort;

/**
 * A run of TLC in a separate process, because TLC keeps its state in static fields.
 *
 * @param status exit status, zero if every invariant holds
 * @param output what TLC said, with the history that breaks an invariant
 */
record ModelCheck(int status, String output) {

	private static final long PATIENCE_SECONDS = Effort.times(600);

	private static final int TOOK_TOO_LONG = -1;

	private static final Pattern VIOLATED = Pattern.compile("Invariant (\\w+) is violated");

	static ModelCheck run(Model model, Path directory) throws IOException, InterruptedException {
		Path configuration = Files.writeString(directory.resolve("model.cfg"), model.configuration());
		Path output = directory.resolve("output.txt");
		Process tlc = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx1g",
				"-XX:+UseParallelGC", "-cp", System.getProperty("java.class.path"), "tlc2.TLC", "-workers", "auto",
				"-metadir", directory.resolve("states").toString(), "-config", configuration.toString(),
				model.specification())
			.directory(Model.DIRECTORY.toFile())
			.redirectErrorStream(true)
			.redirectOutput(output.toFile())
			.start();
		try {
			boolean ended = tlc.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS);
			return new ModelCheck(ended ? tlc.exitValue() : TOOK_TOO_LONG, Files.readString(output));
		}
		finally {
			tlc.destroyForcibly();
		}
	}

	/**
	 * Returns the violated invariants, which is at most one.
	 */
	List<String> violated() {
		Matcher violated = VIOLATED.matcher(this.output);
		return violated.find() ? List.of(violated.group(1)) : List.of();
	}

}
