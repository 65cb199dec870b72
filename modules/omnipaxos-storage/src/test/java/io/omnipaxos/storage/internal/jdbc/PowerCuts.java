package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;

/**
 * A disk for H2 databases that knows which blocks were not synced, and can build the file
 * that a crash would leave.
 */
public final class PowerCuts extends FilePathWrapper {

	private static final int BLOCK = 4096;

	private static final Map<Path, Consumer<Disk>> observers = new ConcurrentHashMap<>();

	/**
	 * Returns the URL of a new database on this disk.
	 * @param beforeSync is called at the worst moments for a crash
	 */
	static String newDatabase(Path name, Consumer<Disk> beforeSync) {
		FilePath.register(new PowerCuts());
		observers.put(Path.of(name + ".mv.db"), beforeSync);
		return "jdbc:h2:cut:" + name;
	}

	@Override
	public String getScheme() {
		return "cut";
	}

	@Override
	public FileChannel open(String mode) throws IOException {
		String file = getBase().toString();
		Consumer<Disk> observer = observers.remove(Path.of(file));
		return (observer != null) ? new Disk(super.open(mode), Path.of(file + ".synced"), observer) : super.open(mode);
	}

	private record Block(long position, ByteBuffer bytes) {
	}

	/** The file as the process sees it, and as it is on the disk. */
	static final class Disk extends FileBaseDefault {

		private final FileChannel cache;

		private final Path synced;

		private final Consumer<Disk> beforeSync;

		private final List<Block> unsynced = new ArrayList<>();

		private Disk(FileChannel cache, Path synced, Consumer<Disk> beforeSync) throws IOException {
			this.cache = cache;
			this.synced = Files.createFile(synced);
			this.beforeSync = beforeSync;
		}

		/** Builds a file with the first of the unsynced blocks. */
		void kill(Random random, Path file) throws IOException {
			crash(this.unsynced.subList(0, random.nextInt(this.unsynced.size() + 1)), file);
		}

		/** Builds a file with three quarters of the unsynced blocks. */
		void cutPower(Random random, Path file) throws IOException {
			crash(this.unsynced.stream().filter((block) -> random.nextInt(4) > 0).toList(), file);
		}

		private void crash(List<Block> written, Path file) throws IOException {
			store(written, Files.copy(this.synced, file, StandardCopyOption.REPLACE_EXISTING));
		}

		private static void store(List<Block> blocks, Path file) throws IOException {
			try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
				for (Block block : blocks) {
					channel.write(block.bytes().duplicate(), block.position());
				}
			}
		}

		@Override
		public void force(boolean metaData) throws IOException {
			if (!this.unsynced.isEmpty()) {
				this.beforeSync.accept(this);
				store(this.unsynced, this.synced);
				this.unsynced.clear();
			}
		}

		@Override
		public synchronized int write(ByteBuffer bytes, long position) throws IOException {
			byte[] block = new byte[Math.min(BLOCK, bytes.remaining())];
			bytes.get(block);
			this.unsynced.add(new Block(position, ByteBuffer.wrap(block)));
			return this.cache.write(ByteBuffer.wrap(block), position);
		}

		/** H2 syncs first. The worst case is that the rest is gone at once. */
		@Override
		protected void implTruncate(long size) throws IOException {
			this.cache.truncate(size);
			try (FileChannel channel = FileChannel.open(this.synced, StandardOpenOption.WRITE)) {
				channel.truncate(size);
			}
		}

		@Override
		public synchronized int read(ByteBuffer bytes, long position) throws IOException {
			return this.cache.read(bytes, position);
		}

		@Override
		public long size() throws IOException {
			return this.cache.size();
		}

		@Override
		public FileLock tryLock(long position, long size, boolean shared) throws IOException {
			return this.cache.tryLock(position, size, shared);
		}

		@Override
		protected void implCloseChannel() throws IOException {
			this.cache.close();
		}

	}

}
