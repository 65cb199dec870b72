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
					("is needed for a new application next to the logs in %s. If this application had them under its"
							+ " previous name, don't set it: stop its instances, and move the directory 'log' from there"
							+ " into %s. To start with empty logs, set it, such as to '%s'")
						.formatted(others, own, own.getFileName()));
		}
	}

	private static boolean hasLogs(Path directory) {
		return Files.isDirectory(new MachineDirectory(directory).log());
	}

}
