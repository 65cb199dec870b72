package io.omnipaxos.storage.tool;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.backup.MachineDirectory;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.jdbc.JdbcNodeData;
import io.omnipaxos.storage.internal.jdbc.LastCommits;
import io.omnipaxos.storage.internal.move.MoveStage;
import io.omnipaxos.storage.internal.rocksdb.RocksDbNodeData;
import io.omnipaxos.storage.internal.url.Passwords;
import org.jspecify.annotations.Nullable;

/**
 * A storage as the user has typed it.
 *
 * @param text {@code file:DIRECTORY}, {@code rocksdb:DIRECTORY} or the URL of a database
 * @param login credentials, if it is a database
 */
record Place(String text, Login login) {

	private static final String FILE = "file:";

	private static final String ROCKSDB = "rocksdb:";

	private static final String JDBC = "jdbc:";

	private static final String H2 = "jdbc:h2:";

	private static final long LEAST_ROOM = 16L << 20;

	private static final int MAX_NEIGHBOURS = 20;

	Place {
		if (!isNamedBy(text) || text.endsWith(":")) {
			throw new IllegalArgumentException(
					"'%s' is not a storage. Use file:DIRECTORY, rocksdb:DIRECTORY or jdbc:...".formatted(text));
		}
		if (!text.startsWith(JDBC) && directory(text).startsWith("~")) {
			throw new IllegalArgumentException(
					"'%s' would create a directory named ~. Use the full path".formatted(text));
		}
	}

	/** Returns whether the user means the storage of a node. */
	static boolean isNamedBy(String text) {
		return text.startsWith(FILE) || text.startsWith(ROCKSDB) || text.startsWith(JDBC);
	}

	private boolean isDatabase() {
		return this.text.startsWith(JDBC);
	}

	/** Opens existing data, and creates nothing. */
	NodeData open() {
		if (!isDatabase() && !Files.isDirectory(directory())) {
			throw new StorageException(
					"There is no directory %s%s".formatted(directory().toAbsolutePath(), neighbours()), null);
		}
		return open(null);
	}

	/** Names the directories at the point where the path stops to exist. */
	private String neighbours() {
		Path parent = existing(directory().toAbsolutePath().normalize());
		List<String> names = Stream.ofNullable(parent.toFile().listFiles(File::isDirectory))
			.flatMap(Stream::of)
			.map(File::getName)
			.filter((name) -> !name.startsWith("."))
			.sorted()
			.toList();
		if (names.isEmpty()) {
			return "";
		}
		return ". %s has these directories: %s%s".formatted(parent,
				String.join(", ", names.subList(0, Math.min(names.size(), MAX_NEIGHBOURS))),
				(names.size() > MAX_NEIGHBOURS) ? ", and more" : "");
	}

	/**
	 * Opens existing data, or creates new ones.
	 * @param ifNew owner of new data
	 */
	NodeData open(@Nullable NodeIdentity ifNew) {
		try {
			if (isDatabase()) {
				return new JdbcNodeData(dataSource(ifNew != null), ifNew);
			}
			return this.text.startsWith(FILE) ? new FileNodeData(directory(), ifNew) : openRocksDb(ifNew);
		}
		catch (StorageException ex) {
			throw new StorageException("%s: %s".formatted(this, ex.getMessage()), ex);
		}
	}

	/**
	 * Creates data that are marked as an incomplete copy.
	 * @throws StorageException if this place is not empty
	 */
	NodeData claim(NodeIdentity owner) {
		NodeIdentity incomplete = MoveMark.begin(owner).at(MoveStage.ARRIVING).on(owner);
		NodeData data = open(incomplete);
		NodeIdentity found = data.identity();
		if (!found.equals(incomplete)) {
			data.close();
			throw new StorageException(("%s is not empty: it was written by cluster %s, node %s. Use an empty place."
					+ " If these data are no longer needed, %s")
				.formatted(this, found.cluster(), found.node(), cleaning()), null);
		}
		return data;
	}

	/**
	 * Returns the connections of a database.
	 * @param create whether H2 may create it
	 */
	DataSource dataSource(boolean create) {
		LastCommits.findLastCommits(this.text);
		return new DriverDataSource(create ? this.text : existing(), this.login);
	}

	/** Returns a URL that does not create a database, as H2 would do by default. */
	private String existing() {
		return (this.text.startsWith(H2) && !this.text.toUpperCase(Locale.ROOT).contains("IFEXISTS"))
				? this.text + ";IFEXISTS=TRUE" : this.text;
	}

	private NodeData openRocksDb(@Nullable NodeIdentity ifNew) {
		try {
			return new RocksDbNodeData(directory(), ifNew);
		}
		catch (NoClassDefFoundError ex) {
			throw new StorageException("RocksDB needs org.rocksdb:rocksdbjni on the class path", ex);
		}
	}

	private static Path directory(String text) {
		return Path.of(text.substring(text.indexOf(':') + 1));
	}

	private Path directory() {
		return directory(this.text);
	}

	/**
	 * Returns the name under which the cluster of these data has run. On one machine,
	 * that is the name of the application, and the storage has the default of the
	 * setting.
	 */
	String clusterOf(NodeIdentity identity) {
		String stored = MoveMark.clusterOf(identity);
		return machineDirectory().filter((directory) -> stored.equals(SharedPlace.UNNAMED))
			.flatMap(MachineDirectory::application)
			.orElse(stored);
	}

	/**
	 * Keeps instances on one machine from starting empty next to logs that have arrived.
	 */
	void markUnclaimed(String cluster) {
		MachineDirectory directory = machineDirectory().orElse(null);
		try {
			if (directory != null) {
				directory.markUnclaimed(cluster);
			}
		}
		catch (IOException ex) {
			throw new StorageException(
					"The logs have arrived in %s, but can't be marked as unused: %s".formatted(this, ex), ex);
		}
	}

	/** Returns the name of the application that would use this place on one machine. */
	Optional<String> folder() {
		return machineDirectory().map((directory) -> String.valueOf(directory.path().getFileName()));
	}

	private Optional<MachineDirectory> machineDirectory() {
		return this.text.startsWith(FILE) ? MachineDirectory.ofLog(directory()) : Optional.empty();
	}

	/**
	 * Refuses a target that would be deleted together with the directory of its source.
	 */
	void checkOutside(Place source) {
		Path path = isDatabase() ? JdbcNodeData.fileOf(this.text) : directory();
		if (path != null && !source.isDatabase() && absolute(path).startsWith(absolute(source.directory()))) {
			throw new StorageException(
					"%s is inside %s, which is not needed after the move. Use another target".formatted(this, source),
					null);
		}
	}

	/**
	 * Checks that there is space for a copy, as far as this is known.
	 * @param bytes size of the data
	 */
	void checkRoom(long bytes) {
		Path path = isDatabase() ? JdbcNodeData.fileOf(this.text) : directory();
		if (path == null) {
			return;
		}
		try {
			long free = Files.getFileStore(existing(path.toAbsolutePath().normalize())).getUsableSpace();
			// Every storage needs some additional space.
			long needed = bytes + bytes / 4 + LEAST_ROOM;
			if (free < needed) {
				throw new StorageException(
						"There are %s MiB free at %s, but %s are needed".formatted(free >> 20, this, needed >> 20),
						null);
			}
		}
		catch (IOException ex) {
			// Some containers do not report their free space. Then the copy itself will
			// fail.
			return;
		}
	}

	private static Path existing(Path path) {
		Path existing = path;
		while (existing.getParent() != null && !Files.exists(existing)) {
			existing = existing.getParent();
		}
		return existing;
	}

	/** Resolves links, even if the last parts of the path do not exist yet. */
	private static Path absolute(Path path) {
		Path whole = path.toAbsolutePath().normalize();
		Path existing = existing(whole);
		try {
			return existing.toRealPath().resolve(existing.relativize(whole)).normalize();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns what can be deleted when no node needs the data any more. */
	String cleaning() {
		return isDatabase()
				? "its tables %s can be dropped, and nothing else there"
					.formatted(String.join(", ", JdbcNodeData.TABLES))
				: "the directory %s can be deleted, unless it has something else in it".formatted(directory());
	}

	@Override
	public String toString() {
		return Passwords.hideIn(this.text);
	}

}
