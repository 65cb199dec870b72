package io.omnipaxos.storage.internal.rocksdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.storage.StorageException;

/**
 * Checks for missing files that RocksDB would ignore. It would open an empty database,
 * and the node would return without the entries that it has confirmed.
 */
final class DirectoryCheck {

	private static final String TABLE = "\\d+\\.sst";

	private static final String LOG = "\\d+\\.log";

	/** File that identifies the owner of logs in files. */
	private static final String FILES = "node";

	private DirectoryCheck() {
	}

	/**
	 * Checks that a database has the file that lists all others, and a write-ahead log.
	 * RocksDB creates the next log before it deletes the last one, so there is always
	 * one, even after a crash. If the log was lost before there were any tables, the
	 * identity of the storage is lost too, which the peers will notice.
	 * @param directory directory of the database, which need not exist
	 * @throws StorageException if one of them is missing, or the directory contains
	 * another kind of storage
	 */
	static void check(Path directory) {
		List<String> names = Files.isDirectory(directory) ? names(directory) : List.of();
		if (names.contains(FILES) && isAny(names, "log-\\d+") && !names.contains("CURRENT")) {
			throw new StorageException(("The directory %s contains logs in files. Open it with the storage type 'file'"
					+ " instead of 'rocksdb'")
				.formatted(directory), null);
		}
		boolean hasTables = isAny(names, TABLE);
		boolean hasLog = isAny(names, LOG);
		if ((hasTables || hasLog) && !names.contains("CURRENT")) {
			throw incomplete(directory,
					"file CURRENT, without which RocksDB would start empty and delete the other files");
		}
		if (hasTables && !hasLog) {
			throw incomplete(directory, "write-ahead log, whose *.log files contain the last writes");
		}
	}

	private static StorageException incomplete(Path directory, String lacking) {
		return new StorageException(
				("The RocksDB directory %s has no %s. Restore it. If it is lost, start this node with an empty"
						+ " directory, as a node that has lost its storage")
					.formatted(directory, lacking),
				null);
	}

	private static List<String> names(Path directory) {
		try (Stream<Path> files = Files.list(directory)) {
			return files.map((file) -> file.getFileName().toString()).toList();
		}
		catch (IOException ex) {
			throw new StorageException("The RocksDB directory %s can't be read: %s".formatted(directory, ex), ex);
		}
	}

	private static boolean isAny(List<String> names, String pattern) {
		return names.stream().anyMatch((name) -> name.matches(pattern));
	}

}
