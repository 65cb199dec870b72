package io.omnipaxos.autoconfigure.backup;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for scheduled backups.
 *
 * @param directory Directory to which this node writes scheduled backups. By default, it
 * takes none. Only for nodes with fixed IDs, or that find each other over the network.
 * @param interval Time between two scheduled backups of the cluster, whose voters take
 * turns. Set it to the same value on all nodes.
 * @param keep Number of its own scheduled backups that each node keeps.
 */
@ConfigurationProperties("omnipaxos.backup")
record BackupProperties(@Nullable String directory, @DefaultValue("1d") Duration interval,
		@DefaultValue("7") int keep) {

	/** A single letter is a drive of Windows. */
	private static final Pattern SCHEME = Pattern.compile("[a-zA-Z][a-zA-Z0-9+.-]+:");

	BackupProperties {
		// The name of a backup has its time in seconds.
		if (interval.toSeconds() < 1 || interval.toDays() > 366) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.backup.interval", interval,
					"must be between a second and a year, with its unit, such as 6h");
		}
		if (keep < 1) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.backup.keep", keep, "must be at least 1");
		}
		if (directory != null && directory.startsWith("~")) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.backup.directory", directory,
					"must not begin with ~, which only a shell replaces. Use ${user.home} instead");
		}
		if (directory != null && SCHEME.matcher(directory).lookingAt()) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.backup.directory", directory,
					"must be a path and not a URL, such as /var/backups/kv. Mount a remote store there, or copy the files to it");
		}
	}

	Optional<Path> path() {
		return Optional.ofNullable(this.directory).filter((text) -> !text.isBlank()).map(Path::of);
	}

}
