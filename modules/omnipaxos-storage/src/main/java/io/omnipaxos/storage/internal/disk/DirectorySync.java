package io.omnipaxos.storage.internal.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Syncs directories, and accepts file systems that have no such operation, such as the
 * shared folders of virtual machines. Every other error is reported: a failing disk must
 * not pass for one of these.
 */
final class DirectorySync {

	private static final Logger logger = LoggerFactory.getLogger(DirectorySync.class);

	/** Java reports the text of a system error, and not its number. */
	private static final Set<String> UNSUPPORTED = Set.of("Invalid argument", "Operation not supported",
			"Not supported", "Function not implemented");

	private static final AtomicBoolean warned = new AtomicBoolean();

	private DirectorySync() {
	}

	/**
	 * Syncs a directory.
	 * @param channel channel of the directory
	 */
	static void force(FileChannel channel, Path directory) throws IOException {
		try {
			channel.force(true);
		}
		catch (IOException ex) {
			String reason = Objects.requireNonNullElseGet(ex.getMessage(), ex::toString);
			if (!UNSUPPORTED.contains(reason) && !isLocalTextForUnsupported(reason)) {
				throw new IOException("Can't sync the directory %s: %s".formatted(directory, reason), ex);
			}
			if (warned.compareAndSet(false, true)) {
				logger.warn(
						"The file system of {} can't sync directories ({}). A power failure or a crash of the"
								+ " machine may lose confirmed writes. In production, use a local disk",
						directory, reason);
			}
		}
	}

	/**
	 * The system translates its texts. A device that can't be synced shows the one of
	 * this language.
	 */
	private static boolean isLocalTextForUnsupported(String reason) {
		try (FileChannel device = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ)) {
			device.force(true);
			return false;
		}
		catch (IOException ex) {
			return reason.equals(ex.getMessage());
		}
	}

}
