package io.omnipaxos.storage.internal.jdbc;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.storage.internal.format.FilePresence;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file of an H2 database, checked from outside. H2 does not notice if the file is
 * deleted, truncated or replaced by an older copy.
 * <p>
 * So a small file next to it counts the synced writes of each log. If the count is higher
 * than in the database, writes were lost. The file is updated after each synced write,
 * but never synced itself. It survives if the process is killed. After a power failure it
 * may lag behind, which may hide a loss, but never reports a false one. It is not mapped
 * into memory, because on a full disk this can cause a JVM error, and Windows could not
 * delete the file. For one thread at a time.
 */
final class DatabaseFile implements Closeable {

	private static final Logger logger = LoggerFactory.getLogger(DatabaseFile.class);

	private static final String DATABASE = ".mv.db";

	/**
	 * Slots of this size are never split between two sectors. The first one identifies
	 * the node.
	 */
	private static final int SLOT_BYTES = 32;

	private final Path database;

	private final Path file;

	private final String storageId;

	private final long node;

	private final long owner;

	private final int log;

	private @Nullable RandomAccessFile open;

	private boolean failed;

	private FilePresence presence = new FilePresence();

	/**
	 * Creates an instance for a log.
	 * @param database file of the database
	 * @param identity identity of the data in it
	 * @param log number of the log
	 */
	DatabaseFile(Path database, NodeIdentity identity, int log) {
		this.database = database;
		this.file = counterOf(database);
		this.storageId = identity.storageId();
		this.node = hash(identity.cluster(), identity.node());
		this.owner = hash(identity.storageId(), log);
		this.log = log;
	}

	Path path() {
		return this.database;
	}

	/** Returns where the journal of the log is, if it has one. */
	Path journal() {
		return Path.of("%s.journal-%s".formatted(this.database, this.log));
	}

	/** Returns how many writes the journal is known to have synced after a commit. */
	long journaledAfter(long count) throws IOException {
		Known known = read(this.database, this.storageId).get(this.log);
		return (known != null && known.writes() == count) ? known.journaled() : 0;
	}

	/** Returns the file with the counts. */
	static Path counterOf(Path database) {
		String name = database.getFileName().toString();
		return database.resolveSibling(name.substring(0, name.indexOf(DATABASE)) + ".omnipaxos");
	}

	/**
	 * Returns a hash that distinguishes the data for which a slot was written from others
	 * at the same path.
	 */
	private static long hash(String whole, Object part) {
		return UUID.nameUUIDFromBytes((whole + '/' + part).getBytes(StandardCharsets.UTF_8)).getMostSignificantBits();
	}

	/**
	 * Checks that the file of the database still exists.
	 * @throws StorageException if writes would be lost
	 */
	void checkIsThere() {
		try {
			this.presence.check(this.database);
		}
		catch (IOException ex) {
			throw new StorageException("The database can't be written: " + ex.getMessage(), ex);
		}
	}

	/** Records that H2 has reopened the database, and may have compacted it. */
	void reopened() {
		this.presence = new FilePresence();
	}

	/**
	 * Records a synced write.
	 * @param count number of writes to the tables of the log
	 * @param journaled number of later writes to its journal
	 * @param state state of the log
	 */
	void note(long count, long journaled, StoredState state) {
		if (this.failed) {
			return;
		}
		ClusterConfig configuration = state.configuration();
		ByteBuffer slot = ByteBuffer.allocate(SLOT_BYTES)
			.putLong(this.owner)
			.putLong(count)
			.putLong((configuration != null) ? configuration.nodes().size() : 0)
			.putLong(journaled);
		try {
			if (this.open == null) {
				this.open = new RandomAccessFile(this.file.toFile(), "rw");
				this.open.writeLong(this.node);
			}
			this.open.seek((long) this.log * SLOT_BYTES);
			this.open.write(slot.array());
		}
		catch (IOException ex) {
			this.failed = true;
			logger.warn("Can't write {}, so that an older copy of the database would not be detected: {}", this.file,
					ex.getMessage());
		}
	}

	@Override
	public void close() {
		try {
			if (this.open != null) {
				this.open.close();
			}
		}
		catch (IOException ex) {
			logger.debug("Closing {} failed", this.file, ex);
		}
	}

	/**
	 * Returns the stored counts of the logs in a database, by log number.
	 * @param database file of the database
	 * @param storageId identity of the data in it
	 */
	static Map<Integer, Known> read(Path database, String storageId) throws IOException {
		Map<Integer, Known> known = new TreeMap<>();
		Path file = counterOf(database);
		if (Files.exists(file)) {
			ByteBuffer slots = ByteBuffer.wrap(Files.readAllBytes(file));
			for (int log = 0; slots.remaining() >= SLOT_BYTES; log++) {
				long owner = slots.getLong();
				Known slot = new Known(slots.getLong(), slots.getLong(), slots.getLong());
				if (owner == hash(storageId, log)) {
					known.put(log, slot);
				}
			}
		}
		return known;
	}

	/**
	 * Returns other databases in the same directory with logs of a node, which may be the
	 * ones that the node was meant to use.
	 */
	static List<Path> beside(Path database, String cluster, NodeId node) {
		Path own = database.toAbsolutePath().normalize();
		try (Stream<Path> files = Files.list(own.getParent())) {
			return files.filter((other) -> other.toString().endsWith(DATABASE) && !other.equals(own))
				.filter((other) -> isOf(counterOf(other), hash(cluster, node)))
				.sorted()
				.toList();
		}
		catch (IOException ex) {
			logger.debug("Can't read the files next to {}", own, ex);
			return List.of();
		}
	}

	private static boolean isOf(Path counter, long node) {
		if (!Files.exists(counter)) {
			return false;
		}
		try (DataInputStream in = new DataInputStream(Files.newInputStream(counter))) {
			return in.readLong() == node;
		}
		catch (IOException ex) {
			logger.debug("Can't read the owner of {}", counter, ex);
			return false;
		}
	}

	/** Deletes all counts, because the database is new. */
	static void forget(Path database) throws IOException {
		Files.deleteIfExists(counterOf(database));
	}

	/**
	 * Stored information about a log.
	 *
	 * @param writes number of synced writes
	 * @param nodes number of voting nodes at that time
	 * @param journaled number of later writes to the journal
	 */
	record Known(long writes, long nodes, long journaled) {
	}

}
