package io.omnipaxos.node;

import java.nio.file.Path;

import org.jspecify.annotations.Nullable;

/**
 * A configuration file can't be used. Contains the file, the problem, and how to fix it.
 */
public class ConfigFileException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient Path file;

	private final @Nullable String key;

	private final String problem;

	private final String action;

	public ConfigFileException(Path file, @Nullable String key, String problem, String action,
			@Nullable Throwable cause) {
		super("%s: %s. %s.".formatted(file, problem, action), cause);
		this.file = file;
		this.key = key;
		this.problem = problem;
		this.action = action;
	}

	/** Returns the file. */
	public Path file() {
		return this.file;
	}

	/**
	 * Returns the invalid key, such as {@code server_config.pid}, or {@code null} if the
	 * whole file is invalid.
	 */
	public @Nullable String key() {
		return this.key;
	}

	/** Returns the problem, as a sentence without a full stop. */
	public String problem() {
		return this.problem;
	}

	/** Returns how to fix it, as a sentence without a full stop. */
	public String action() {
		return this.action;
	}

}
