package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.storage.internal.disk.Disk;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;

/** Uses records that are long enough for direct I/O, among others. */
class LongRecordTests {

	private static final int LONG = 256 * 1024;

	@TempDir
	private Path directory;

	@Test
	@Tag("full")
	void longAndShortWritesAreReadAgainInAnyOrder() {
		Random random = new Random(11);
		List<Entry> written = new ArrayList<>();
		for (int opening = 0; opening < 5; opening++) {
			try (StorageFactory factory = new FileStorages(this.directory, "bank", new NodeId(1), 4 * LONG);
					Storage storage = factory.open("accounts")) {
				for (int write = 0; write < 10; write++) {
					int length = random.nextBoolean() ? random.nextInt(10_000) : LONG + random.nextInt(5 * LONG);
					Entry entry = command(written.size(), bytes(length, write));
					storage.write(List.of(new Append(written.size(), List.of(entry))));
					written.add(entry);
				}
				assertThat(storage.entries(0, written.size(), Integer.MAX_VALUE)).isEqualTo(written);
			}
		}
	}

	@Test
	void aLongRecordEndsWhereTheNextCanGoPastTheCache() {
		assertThat(SegmentChannel.lengthAt(8, LONG)).isEqualTo(LONG + SegmentChannel.BLOCK - 8);
		assertThat(SegmentChannel.lengthAt(SegmentChannel.BLOCK, LONG)).isEqualTo(LONG);
		assertThat(SegmentChannel.lengthAt(8, 64)).isEqualTo(64);
	}

	@Test
	@DisabledOnOs(value = OS.WINDOWS, disabledReason = "Windows gets no direct I/O")
	void whatTheDiskDoesNotTakePastTheCacheGoesThroughIt() throws IOException {
		Path file = Files.createFile(this.directory.resolve("segment"));
		AtomicInteger tries = new AtomicInteger();
		try (SegmentChannel channel = new SegmentChannel(new DirectoryOwner(this.directory), file)) {
			for (int record = 0; record < 2; record++) {
				byte[] content = bytes(LONG, record).array();
				long position = (long) record * LONG;
				channel.write(position, LONG, (target) -> {
					if (tries.incrementAndGet() == 1) {
						throw new IOException("Invalid argument");
					}
					Disk.writeFully(target, ByteBuffer.wrap(content), position);
				});
			}
		}
		assertThat(tries).hasValue(3);
		assertThat(Files.readAllBytes(file)).startsWith(bytes(LONG, 0).array()).endsWith(bytes(LONG, 1).array());
	}

}
