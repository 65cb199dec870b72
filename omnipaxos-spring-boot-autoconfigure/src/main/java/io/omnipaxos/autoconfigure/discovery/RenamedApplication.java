package io.omnipaxos.autoconfigure.discovery;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.storage.internal.backup.MachineDirectory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** Keeps an application on one machine from starting empty after it was renamed. */
final class RenamedApplication {

	private RenamedApplication() {
	}

	/**
	 * Checks an application whose settings don't name its cluster.
	 * @param own its directory, which may not exist yet
	 * @throws InvalidConfigurationPropertyValueException if it has no logs, and a
	 * directory next to it has
	 */
	static void check(Path own) {
		String[] folders = own.resolveSibling("").toFile().list();
		if (folders == null || hasLogs(own)) {
			return;
		}
		List<Path> others = Stream.of(folders)
			.sorted()
			.map(own::resolveSibling)
			.filter(RenamedApplication::hasLogs)
			.toList();
		if (!others.isEmpty()) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name", null,
					("must be set to start with empty logs, such as to '%s', because there are logs in %s. If they are"
							+ " those of this application under its previous name, stop its instances, and move the"
							+ " directory 'log' from there into %s instead")
						.formatted(own.getFileName(), others, own));
		}
	}

	private static boolean hasLogs(Path directory) {
		return Files.isDirectory(new MachineDirectory(directory).log());
	}

}
