package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * A record of everything that is done to a cluster, with times in the format of the
 * nodes. Written immediately to a file next to theirs. Thread-safe.
 */
final class Chronicle {

	private final Path file;

	Chronicle(Path file) {
		this.file = file;
	}

	synchronized void note(String text, Object... arguments) {
		String line = "%s %s%n".formatted(Instant.now().truncatedTo(ChronoUnit.MILLIS), text.formatted(arguments));
		System.out.print(line);
		try {
			Files.writeString(this.file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
