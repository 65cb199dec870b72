package io.omnipaxos.storage.internal.backup;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What the storage tool and the instances on one machine both know about their directory,
 * {@code data/omnipaxos/NAME}.
 *
 * @param path the directory
 */
public record MachineDirectory(Path path) {

	/** Returns the directory of a storage, if its path is that of such a log. */
	public static Optional<MachineDirectory> ofLog(Path storage) {
		Path log = storage.toAbsolutePath().normalize();
		return Optional.ofNullable(log.getParent())
			.filter((path) -> log.endsWith(Path.of("omnipaxos", String.valueOf(path.getFileName()), "log")))
			.map(MachineDirectory::new);
	}

	/** Returns the directory of the storage. */
	public Path log() {
		return this.path.resolve("log");
	}

	/** Returns whether this directory is itself a storage, as only its log should be. */
	public boolean isStorage() {
		return Files.isRegularFile(this.path.resolve("node"));
	}

	/** Returns the name of the application, if its instances have recorded one. */
	public Optional<String> application() {
		return Optional.of(String.valueOf(this.path.getFileName()))
			.filter((folder) -> Files.exists(this.path.resolve(folder + ".name")));
	}

	/**
	 * Returns the file that exists from a restore or move until an instance uses the log.
	 */
	public Path unclaimed() {
		return this.path.resolve("unclaimed");
	}

	/** Records that the log of a cluster was restored or moved here. */
	public void markUnclaimed(String cluster) throws IOException {
		Files.writeString(unclaimed(), cluster);
	}

	/** Returns the name of the cluster if its log is here, and unclaimed. */
	public Optional<String> unclaimedCluster() throws IOException {
		try {
			return (Files.isDirectory(log()) && Files.exists(unclaimed())) ? Optional.of(Files.readString(unclaimed()))
					: Optional.empty();
		}
		catch (NoSuchFileException ex) {
			// An instance has just claimed it.
			return Optional.empty();
		}
	}

}
