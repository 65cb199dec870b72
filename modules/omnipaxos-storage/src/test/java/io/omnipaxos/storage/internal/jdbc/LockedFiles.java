package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

/** Copies the files of an open database, which is what a kill would leave. */
final class LockedFiles {

	private LockedFiles() {
	}

	/**
	 * Skips the test on a system whose locks keep out readers, as those of Windows do.
	 */
	static void copy(Path from, Path to) throws IOException {
		assumeTrue(canBeRead(to.resolveSibling("locked")), "This system lets nobody copy a locked file");
		Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING);
	}

	private static boolean canBeRead(Path probe) throws IOException {
		try (FileChannel owner = FileChannel.open(Files.writeString(probe, "text"), StandardOpenOption.WRITE)) {
			owner.lock();
			try (InputStream reader = Files.newInputStream(probe)) {
				return reader.read() >= 0;
			}
			catch (IOException refused) {
				return false;
			}
		}
		finally {
			Files.delete(probe);
		}
	}

}
