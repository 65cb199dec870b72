package io.omnipaxos.test.specification;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A small configuration for the specification, in a file that TLC reads directly. If it
 * removes a rule, its first line names the invariant that is then violated.
 *
 * @param name name of the file
 * @param configuration what TLC is told
 */
record Model(String name, String configuration) {

	static final Path DIRECTORY = Path.of("src", "test", "tla").toAbsolutePath();

	private static final Pattern BREAKS = Pattern.compile("^\\\\\\* Breaks (\\w+)\\.");

	static List<Model> all() throws IOException {
		try (Stream<Path> files = Files.list(DIRECTORY.resolve("models"))) {
			return files.sorted().map(Model::read).toList();
		}
	}

	private static Model read(Path file) {
		try {
			return new Model(file.getFileName().toString(), Files.readString(file));
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Returns the module of this model, which is the first part of its name.
	 */
	String specification() {
		return this.name.startsWith("strangers-") ? "Strangers"
				: this.name.startsWith("logs-") ? "AddedLogs" : "Members";
	}

	/** Returns the invariants that are expected to be violated. */
	List<String> breaks() {
		Matcher breaks = BREAKS.matcher(this.configuration);
		return breaks.find() ? List.of(breaks.group(1)) : List.of();
	}

	/** Returns this model with other constants, such as {@code Appends=3;LostDisks=1}. */
	Model with(String constants) {
		String changed = this.configuration;
		for (String constant : constants.split(";")) {
			String[] sides = constant.split("=", 2);
			Pattern line = Pattern.compile("(?m)^(\\s*%s = ).*$".formatted(Pattern.quote(sides[0].strip())));
			Matcher found = line.matcher(changed);
			if (sides.length < 2 || !found.find()) {
				throw new IllegalArgumentException("%s has no constant for '%s'".formatted(this.name, constant));
			}
			changed = found.replaceFirst("$1" + Matcher.quoteReplacement(sides[1].strip()));
		}
		return new Model(this.name, changed);
	}

	@Override
	public String toString() {
		return this.name;
	}

}
