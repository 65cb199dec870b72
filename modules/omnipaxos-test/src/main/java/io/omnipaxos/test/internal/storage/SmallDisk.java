package io.omnipaxos.test.internal.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Assumptions;

/**
 * A real file system in a file, which can be made full or read-only while it is in use.
 * Requires Linux, root permissions and a loop device. If one is missing, the test is
 * skipped with a message.
 */
public final class SmallDisk implements AutoCloseable {

	private static final int PIECE = 1 << 16;

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private final Path image;

	private final Path mountPoint;

	private SmallDisk(Path image, Path mountPoint) {
		this.image = image;
		this.mountPoint = mountPoint;
	}

	/**
	 * Creates a disk.
	 * @param directory directory for the file of the disk
	 * @param megabytes size of the disk
	 */
	public static SmallDisk create(Path directory, int megabytes) throws IOException {
		SmallDisk disk = new SmallDisk(directory.resolve("disk.img"),
				Files.createDirectories(directory.resolve("disk")));
		try (RandomAccessFile file = new RandomAccessFile(disk.image.toFile(), "rw")) {
			file.setLength((long) megabytes << 20);
		}
		Assumptions.assumeTrue(disk.canBeMounted(), "Only root can mount a file system");
		return disk;
	}

	private boolean canBeMounted() {
		try {
			run("mkfs.ext4", "-q", "-F", "-m", "0", this.image.toString());
			mount();
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

	private void mount() throws IOException {
		run("mount", "-o", "loop", this.image.toString(), this.mountPoint.toString());
	}

	/** Returns the directory at which the disk is mounted. */
	public Path path() {
		return this.mountPoint;
	}

	/** Fills the disk. */
	public void fill() throws IOException {
		byte[] piece = new byte[PIECE];
		try (OutputStream out = Files.newOutputStream(filler())) {
			for (int size = piece.length; size > 0; size /= 2) {
				fill(out, piece, size);
			}
		}
	}

	private static void fill(OutputStream out, byte[] piece, int size) {
		boolean fits = true;
		while (fits) {
			try {
				out.write(piece, 0, size);
			}
			catch (IOException ex) {
				// There is no space for a piece of this size.
				fits = false;
			}
		}
	}

	/** Frees the space that {@link #fill()} has used. */
	public void free() throws IOException {
		Files.delete(filler());
	}

	private Path filler() {
		return this.mountPoint.resolve("filler");
	}

	/** Makes the file system read-only, as the kernel does when it finds it damaged. */
	public void makeReadOnly() throws IOException {
		run("mount", "-o", "remount,abort", this.mountPoint.toString());
	}

	/** Makes the file system writable again. No file on it may be open. */
	public void repair() throws IOException {
		unmount();
		run("sh", "-c", "e2fsck -fy \"$0\" || [ $? = 1 ]", this.image.toString());
		mount();
	}

	/**
	 * Waits for processes that other tests are starting: for a moment, they have all
	 * files that were open in this one.
	 */
	private void unmount() throws IOException {
		long begun = System.nanoTime();
		while (true) {
			try {
				run("umount", this.mountPoint.toString());
				return;
			}
			catch (IOException ex) {
				if (Thread.currentThread().isInterrupted() || System.nanoTime() - begun > PATIENCE.toNanos()) {
					throw ex;
				}
			}
		}
	}

	/** Unmounts the disk, even if it is in use. */
	@Override
	public void close() throws IOException {
		run("umount", "-l", this.mountPoint.toString());
	}

	private static void run(String... command) throws IOException {
		Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		try {
			if (process.waitFor() != 0) {
				throw new IOException("%s: %s".formatted(List.of(command), output));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IOException(ex);
		}
	}

}
