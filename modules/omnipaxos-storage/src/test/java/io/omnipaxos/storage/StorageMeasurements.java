package io.omnipaxos.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.test.storage.StorageSamples;

/**
 * Measures the storages for {@code benchmarks/README.md}. Started by hand, with the
 * arguments of a storage or {@code all}, and a directory.
 */
public final class StorageMeasurements {

	private static final Payload CONTENT = StorageSamples.bytes(128, 1);

	private StorageMeasurements() {
	}

	public static void main(String[] args) throws Exception {
		for (Storages kind : Storages.values()) {
			if (args[0].equals("all") || args[0].equalsIgnoreCase(kind.name())) {
				Path directory = Files.createDirectories(Path.of(args[1]).resolve(kind.name()));
				String place = kind.place(directory);
				sync(directory.resolve("synced"));
				measure(kind, place, 1, 3_000);
				measure(kind, place, 64, 3_000);
				measure(kind, place, 1_000, 1_000);
				reopen(kind, place);
			}
		}
		System.exit(0);
	}

	/**
	 * The minimum for any storage: writing and syncing 4 KiB to a file that is allocated
	 * in advance.
	 */
	private static void sync(Path file) throws IOException {
		long[] nanos = new long[3_000];
		Files.write(file, new byte[4096 * nanos.length]);
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			channel.force(true);
			ByteBuffer block = ByteBuffer.allocateDirect(4096);
			for (int i = 0; i < nanos.length; i++) {
				long before = System.nanoTime();
				channel.write(block.clear(), 4096L * i);
				channel.force(false);
				nanos[i] = System.nanoTime() - before;
			}
		}
		Files.delete(file);
		report("A file", 0, nanos);
	}

	private static void measure(Storages kind, String place, int batch, int writes) {
		try (StorageFactory factory = kind.open(place); Storage storage = factory.open("log" + batch)) {
			long[] nanos = new long[writes];
			long end = storage.load().acceptedIndex();
			for (int i = 0; i < writes; i++) {
				List<Entry> entries = entries(end, batch);
				List<StorageOp> ops = List.of(new Append(end, entries),
						new SetDecided(end, StorageSamples.sessions(1, 1, 2, 3)));
				long before = System.nanoTime();
				storage.write(ops);
				nanos[i] = System.nanoTime() - before;
				end += batch;
			}
			report(kind.name(), batch, nanos);
		}
	}

	private static List<Entry> entries(long from, int count) {
		return LongStream.range(from, from + count)
			.mapToObj((index) -> StorageSamples.command(index, CONTENT))
			.toList();
	}

	private static void report(String what, int batch, long[] nanos) {
		long[] steady = Arrays.copyOfRange(nanos, nanos.length / 3, nanos.length);
		Arrays.sort(steady);
		System.out.printf(Locale.ROOT, "%s: %d entries a write: p50 %d us, p99 %d us%n", what, batch,
				steady[steady.length / 2] / 1000, steady[steady.length * 99 / 100] / 1000);
	}

	private static void reopen(Storages kind, String place) {
		long usedBefore = usedBytes();
		long before = System.nanoTime();
		try (StorageFactory factory = kind.open(place); Storage storage = factory.open("log1000")) {
			long length = storage.load().acceptedIndex();
			long opened = System.nanoTime();
			long used = usedBytes() - usedBefore;
			long counted = System.nanoTime();
			long read = 0;
			while (read < length) {
				read += storage.entries(read, length, 1 << 20).size();
			}
			System.out.printf(Locale.ROOT, "%s: opened %d entries in %d ms, with %d KiB of heap; read them in %d ms%n",
					kind, length, (opened - before) / 1_000_000, used >> 10, (System.nanoTime() - counted) / 1_000_000);
		}
	}

	private static long usedBytes() {
		System.gc();
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}

}
