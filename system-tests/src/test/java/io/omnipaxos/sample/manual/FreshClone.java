package io.omnipaxos.sample.manual;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * A copy of the project before the first build, with a local Maven repository without any
 * of its modules.
 */
final class FreshClone {

	static final Path DIRECTORY = Terminal.emptyDirectory("clone");

	static final Path REPOSITORY = Terminal.emptyDirectory("repository");

	static {
		try (Terminal terminal = new Terminal(DIRECTORY, Map.of())) {
			terminal.type(
					"cd '%s' && tar -c --exclude=target --exclude=.git --exclude=sample-kv-app/data . | tar -x -C '%s'"
						.formatted(Manual.ROOT, DIRECTORY));
			terminal.type("cp -as '%s'/* '%s' && rm -rf '%2$s/io/omnipaxos'"
				.formatted(System.getProperty("sample.repository"), REPOSITORY));
		}
	}

	private FreshClone() {
	}

	/**
	 * Opens a terminal in which Maven uses that repository.
	 * @param environment additional variables
	 */
	static Terminal terminal(Path directory, Map<String, String> environment) {
		Map<String, String> variables = new HashMap<>(environment);
		variables.put("MAVEN_OPTS", "-Dmaven.repo.local=" + REPOSITORY);
		return new Terminal(directory, variables);
	}

}
