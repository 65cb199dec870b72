package io.omnipaxos.autoconfigure.internal.directory;

import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.regex.Pattern;

import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.SharedDirectoryException;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.storage.internal.backup.MachineDirectory;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.internal.file.FileStorages;
import io.omnipaxos.storage.internal.format.DirectoryProblem;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Directory that the instances of an application on one machine share. It holds the log
 * of the only node with a vote, the <em>writer</em>. One instance runs that node: the
 * first that locks its storage. The system releases the lock when the process ends,
 * however it ends, and another instance takes the node over. So there is one cluster, it
 * runs as long as one instance does, and no entry that was decided can be missing.
 */
public final class SharedDirectory {

	static final NodeId WRITER = new NodeId(1);

	static final ClusterConfig NODES = ClusterConfig.of(1, 1);

	private static final Logger logger = LoggerFactory.getLogger(SharedDirectory.class);

	private static final String LOG = "log";

	private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rwx------");

	private static final Set<PosixFilePermission> SECRET_PERMISSIONS = PosixFilePermissions.fromString("rw-------");

	private static final int SECRET_BYTES = 32;

	/** How long a writer may be silent if it is not known to have ended. */
	private static final Duration ANSWER_TIMEOUT = Duration.ofMillis(500);

	private static final String ADDRESS = "address";

	private static final Pattern WRITER_ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:[0-9]{1,5}\n");

	private final Path path;

	private final String cluster;

	private final Duration answerTimeout;

	/**
	 * Opens the directory, and creates it if it does not exist.
	 * @param cluster name of the cluster in the settings, to which the log belongs even
	 * if the application is renamed
	 * @throws SharedDirectoryException if that is not possible
	 */
	SharedDirectory(Path path, String cluster) {
		this(path, cluster, ANSWER_TIMEOUT);
	}

	SharedDirectory(Path path, String cluster, Duration answerTimeout) {
		this.path = path;
		this.cluster = cluster;
		this.answerTimeout = answerTimeout;
		try {
			if (!Files.isDirectory(path)) {
				Files.createDirectories(path);
				Files.writeString(path.resolve(".gitignore"), "*\n");
			}
		}
		catch (IOException ex) {
			throw unusable(ex);
		}
		restrictToOwner();
	}

	/**
	 * Fails for a directory of another user, such as the root of a volume, and on file
	 * systems whose mount sets the permissions.
	 */
	private void restrictToOwner() {
		try {
			if (hasPermissions() && !Files.getPosixFilePermissions(this.path).equals(OWNER_ONLY)) {
				Files.setPosixFilePermissions(this.path, OWNER_ONLY);
			}
		}
		catch (IOException ex) {
			logger.warn("The permissions of {} can't be restricted to this user, so other users of this machine may be"
					+ " able to read and change the data: {}", this, ex.getMessage());
		}
	}

	private boolean hasPermissions() {
		return this.path.getFileSystem().supportedFileAttributeViews().contains("posix");
	}

	/**
	 * Returns the directory of an application. If another one has the same folder, the
	 * first that starts gets it, and keeps it.
	 * @param parent directory of all applications
	 */
	public static SharedDirectory of(Path parent, ApplicationName application, String cluster) {
		SharedDirectory usual = new SharedDirectory(parent.resolve(application.folder()), cluster);
		SharedDirectory own = usual.belongsTo(application) ? usual
				: new SharedDirectory(parent.resolve(application.spareFolder()), cluster);
		if (!own.hasStorage()) {
			own.refuseMisplacedLog();
			own.refuseUnclaimedLogs(parent, application);
		}
		return own;
	}

	private void refuseMisplacedLog() {
		MachineDirectory own = new MachineDirectory(this.path);
		if (own.isStorage()) {
			throw new StorageException(("%s contains a storage, but instances on one machine look for it in %s. To use"
					+ " it, move all contents of the directory there. To start empty, move them elsewhere")
				.formatted(this, own.log().toAbsolutePath()), null);
		}
	}

	/** A log that was restored or moved to another folder may be meant for this one. */
	private void refuseUnclaimedLogs(Path parent, ApplicationName application) {
		try (DirectoryStream<Path> folders = Files.newDirectoryStream(parent)) {
			for (Path folder : folders) {
				MachineDirectory other = new MachineDirectory(folder);
				String name = other.unclaimedCluster().orElse(null);
				if (name != null) {
					Path expected = new MachineDirectory(parent.resolve(name)).log();
					throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.name",
							application.cluster(),
							("does not name the logs that were restored or moved to %s, and that no instance has used"
									+ " since. To use them, set it to '%s'%s. If they belong to another application, start"
									+ " that first, or delete %s")
								.formatted(other.log(), name,
										expected.equals(other.log()) ? "" : ", and move that directory to " + expected,
										other.unclaimed()));
				}
			}
		}
		catch (IOException ex) {
			logger.warn("Can't look for restored logs in {}: {}", parent, ex.toString());
		}
	}

	/** The name of the file is compared, too, as users rename directories. */
	private boolean belongsTo(ApplicationName application) {
		String owner = application.folder() + ".";
		try {
			Path own = this.path.resolve(owner + application.origin());
			if (Files.exists(own)) {
				return true;
			}
			if (Files.exists(this.path.resolve(owner + application.origin().other()))) {
				return false;
			}
			Files.write(own, new byte[0]);
			return true;
		}
		catch (IOException ex) {
			throw unusable(ex);
		}
	}

	private SharedDirectoryException unusable(IOException cause) {
		return new SharedDirectoryException(
				"The directory %s, in which the instances of this application find each other, can't be used: %s"
					.formatted(this.path.toAbsolutePath(), DirectoryProblem.of(this.path, cause)),
				cause);
	}

	private FileStorages openStorage() {
		FileStorages storage = openLog(this.path.resolve(LOG));
		try {
			// In a copy of the directory, it leads to the instances of the original.
			Files.deleteIfExists(this.path.resolve(ADDRESS));
			Files.deleteIfExists(new MachineDirectory(this.path).unclaimed());
			return storage;
		}
		catch (IOException ex) {
			storage.close();
			throw unusable(ex);
		}
	}

	/**
	 * The other modes store the name of the application, which this directory has. A log
	 * that was moved or restored from one of them gets the name in the settings.
	 */
	private FileStorages openLog(Path log) {
		try {
			return FileStorages.waitingForSpace(log, this.cluster, WRITER);
		}
		catch (StorageIdentityException ex) {
			try (NodeData data = new FileNodeData(log, null)) {
				NodeIdentity found = data.identity();
				if (!found.node().equals(WRITER) || !found.cluster().equals(String.valueOf(this.path.getFileName()))) {
					throw ex;
				}
				data.identify(found.withCluster(this.cluster));
			}
			return FileStorages.waitingForSpace(log, this.cluster, WRITER);
		}
	}

	/**
	 * Makes this process the writer.
	 * @throws io.omnipaxos.core.storage.StorageUnavailableException if another one is
	 */
	WriterClaim claim() {
		return WriterClaim.take(this.path, this.answerTimeout, this::openStorage);
	}

	/** Returns whether the writer has a storage, which a user may have deleted. */
	boolean hasStorage() {
		return Files.isDirectory(this.path.resolve(LOG));
	}

	/** Returns the secret of the cluster, which the first instance draws. */
	String secret() {
		// A file lock does not keep out other applications in this process.
		synchronized (SharedDirectory.class) {
			return readOrDrawSecret();
		}
	}

	private String readOrDrawSecret() {
		Set<OpenOption> options = Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
		// The directory itself may be open to others.
		FileAttribute<?>[] permissions = hasPermissions()
				? new FileAttribute<?>[] { PosixFilePermissions.asFileAttribute(SECRET_PERMISSIONS) }
				: new FileAttribute<?>[0];
		try (FileChannel file = FileChannel.open(this.path.resolve("secret"), options, permissions)) {
			file.lock();
			ByteBuffer known = ByteBuffer.allocate(2 * SECRET_BYTES);
			if (file.read(known, 0) == known.capacity()) {
				return new String(known.array(), StandardCharsets.US_ASCII);
			}
			byte[] drawn = new byte[SECRET_BYTES];
			new SecureRandom().nextBytes(drawn);
			String secret = HexFormat.of().formatHex(drawn);
			file.write(ByteBuffer.wrap(secret.getBytes(StandardCharsets.US_ASCII)), 0);
			return secret;
		}
		catch (IOException ex) {
			throw unusable(ex);
		}
	}

	/** Tells the other instances where the writer is. */
	void publish(URI writer) {
		try {
			Files.writeString(this.path.resolve(ADDRESS), writer + "\n");
		}
		catch (IOException ex) {
			throw unusable(ex);
		}
	}

	/** Returns where the writer was last, or {@code null} if that is not known now. */
	@Nullable URI writer() {
		try {
			String address = Files.readString(this.path.resolve(ADDRESS));
			return WRITER_ADDRESS.matcher(address).matches() ? URI.create(address.strip()) : null;
		}
		catch (IOException ex) {
			// It is being written, or not there yet.
			return null;
		}
	}

	@Override
	public String toString() {
		return this.path.toAbsolutePath().toString();
	}

}
