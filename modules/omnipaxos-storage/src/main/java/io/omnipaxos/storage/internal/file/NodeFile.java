package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file that identifies the owner of a directory, and lists its logs. Thread-safe. */
final class NodeFile {

	private static final Logger logger = LoggerFactory.getLogger(NodeFile.class);

	private static final String NAME = "node";

	/**
	 * Files in other directories that are longer are something else with the same name.
	 */
	private static final long LONGEST = 1 << 20;

	private final Path path;

	private final DirectoryOwner owner;

	private volatile NodeRecord record;

	/**
	 * Reads the file, or creates it in a directory without logs.
	 * @param directory directory of the file
	 * @param owner this process as the owner of the directory
	 * @param claim receives the stored identity, or {@code null}, and returns the one to
	 * use, or throws an exception
	 */
	NodeFile(Path directory, DirectoryOwner owner, Function<@Nullable NodeIdentity, NodeIdentity> claim)
			throws IOException {
		this.path = directory.resolve(NAME);
		this.owner = owner;
		owner.deleteUnfinished(directory);
		Disk.syncDirectory(directory);
		if (Files.exists(this.path)) {
			this.record = NodeRecord.readFrom(this.path);
			claim.apply(this.record.identity());
		}
		else {
			checkEmpty(directory);
			this.record = new NodeRecord(claim.apply(null), Map.of(), Map.of(), Map.of());
			this.record.writeTo(this.path, owner);
		}
	}

	/**
	 * Creates the directory for the file durably. If the file exists, this was done
	 * before.
	 */
	static void prepare(Path directory) throws IOException {
		if (!Files.exists(directory.resolve(NAME))) {
			Disk.createDirectories(directory);
		}
	}

	/**
	 * Returns whether a directory has the file.
	 * @throws StorageException if there are logs without it
	 */
	static boolean isIn(Path directory) {
		try {
			if (Files.exists(directory.resolve(NAME))) {
				return true;
			}
			checkEmpty(directory);
			return false;
		}
		catch (IOException ex) {
			throw new StorageException("The directory %s can't be read: %s".formatted(directory, ex), ex);
		}
	}

	/** Needs no lock, as the file is only replaced as a whole. */
	static NodeIdentity identityIn(Path directory) {
		try {
			return NodeRecord.readFrom(directory.resolve(NAME)).identity();
		}
		catch (IOException ex) {
			throw new StorageException("The directory %s can't be read: %s".formatted(directory, ex), ex);
		}
	}

	/**
	 * Returns sibling directories with logs of the same node. The node may have been
	 * meant to start in one of them.
	 */
	static List<Path> beside(Path directory, String cluster, NodeId node) {
		Path own = directory.toAbsolutePath().normalize();
		try {
			return (own.getParent() == null) ? List.of()
					: Disk.list(own.getParent())
						.stream()
						.filter((other) -> !other.equals(own) && isOf(other, cluster, node))
						.toList();
		}
		catch (IOException ex) {
			logger.debug("Can't read the directories next to {}", own, ex);
			return List.of();
		}
	}

	private static boolean isOf(Path directory, String cluster, NodeId node) {
		Path file = directory.resolve(NAME);
		try {
			if (!Files.isRegularFile(file) || Files.size(file) > LONGEST) {
				return false;
			}
			NodeRecord found = NodeRecord.readFrom(file);
			return !found.logs().isEmpty() && found.identity().cluster().equals(cluster)
					&& found.identity().node().equals(node);
		}
		catch (IOException | StorageException ex) {
			logger.debug("{} does not belong to this node", file, ex);
			return false;
		}
	}

	private static void checkEmpty(Path directory) throws IOException {
		List<String> names = Disk.list(directory).stream().map((file) -> file.getFileName().toString()).toList();
		if (names.contains("CURRENT") || names.stream().anyMatch((name) -> name.endsWith(".sst"))) {
			throw new StorageException(
					("The directory %s contains a RocksDB database. Open it with the storage type 'rocksdb' instead of"
							+ " 'file'")
						.formatted(directory),
					null);
		}
		if (names.stream().anyMatch((name) -> name.matches(LogFiles.DIRECTORY + "\\d+"))) {
			String message = ("The directory %s contains logs, but the file %s, which identifies their owner, is missing."
					+ " Restore it. If it is lost, start this node with an empty directory, as a node that has"
					+ " lost its storage")
				.formatted(directory, NAME);
			throw names.contains(NAME) ? new StorageException(message, null)
					: new StorageDamagedException(message, null);
		}
	}

	NodeRecord record() {
		return this.record;
	}

	/** Changes the file. The change is durable when this method returns. */
	synchronized void change(UnaryOperator<NodeRecord> change) {
		NodeRecord changed = change.apply(this.record);
		try {
			changed.writeTo(this.path, this.owner);
			this.owner.check();
		}
		catch (IOException ex) {
			throw new StorageException("The file %s can't be written: %s".formatted(this.path, ex), ex);
		}
		this.record = changed;
	}

	PeerStorageIds peersIn(int configurationId) {
		return new PeerStorageIds() {

			@Override
			public Optional<String> peerStorageId(NodeId peer) {
				return Optional.ofNullable(record().peers().get(NodeRecord.peer(configurationId, peer)));
			}

			@Override
			public void rememberPeer(NodeId peer, String storageId) {
				change((before) -> before.withPeer(NodeRecord.peer(configurationId, peer), storageId));
			}

		};
	}

}
