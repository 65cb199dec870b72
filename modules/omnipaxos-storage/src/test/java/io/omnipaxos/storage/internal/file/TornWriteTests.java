package io.omnipaxos.storage.internal.file;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp.Append;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.bytes;
import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.commands;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The possible results of a write during a power failure are removed. All others are
 * damage, and must not be mistaken for the end of the log.
 */
@Tag("long")
class TornWriteTests {

	private static final String LOG = "accounts";

	private static final int SECTOR = 512;

	private static final List<Entry> LONG = List.of(command(5, bytes(5000, 5)), command(6));

	/** So long that its record fills its last block. */
	private static final List<Entry> LONGER = List.of(command(5, bytes(300_000, 5)));

	@TempDir
	private Path directory;

	/** The segment after the last write, and the positions of that write. */
	private byte[] written = new byte[0];

	private int begin;

	private int end;

	private void write(List<Entry> last) throws IOException {
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storage.write(List.of(new Append(0, commands(0, 3))));
			storage.write(List.of(new Append(3, commands(3, 5))));
			this.begin = endOf(Files.readAllBytes(segment()));
			storage.write(List.of(new Append(5, last)));
		}
		this.written = Files.readAllBytes(segment());
		this.end = endOf(this.written);
	}

	private static int endOf(byte[] segment) {
		int end = segment.length;
		while (segment[end - 1] == 0) {
			end--;
		}
		return (end + 7) / 8 * 8;
	}

	private StorageFactory open() {
		return new FileStorages(this.directory, "bank", new NodeId(1), 256 * 1024);
	}

	private Path segment() throws IOException {
		try (Stream<Path> files = Files.list(this.directory.resolve("log-1"))) {
			return files.filter((file) -> file.getFileName().toString().startsWith("segment")).toList().get(0);
		}
	}

	/** Replaces the content of the segment between two positions. */
	private void put(byte[] content) throws IOException {
		try (RandomAccessFile file = new RandomAccessFile(segment().toFile(), "rw")) {
			file.write(content);
		}
	}

	private void assertDropped(byte[] torn, Object place) throws IOException {
		put(torn);
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().acceptedIndex()).as("torn at %s", place).isEqualTo(5);
			storage.write(List.of(new Append(5, commands(50, 51))));
			assertThat(storage.entries(0, 10, 10_000)).hasSize(6).endsWith(command(50));
		}
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.entries(0, 10, 10_000)).hasSize(6).startsWith(command(0)).endsWith(command(50));
		}
	}

	private void assertRefused(byte[] damaged, Object place) throws IOException {
		put(damaged);
		try (StorageFactory factory = open()) {
			assertThatExceptionOfType(StorageException.class).as("damaged at %s", place)
				.isThrownBy(() -> factory.open(LOG))
				.withMessageContaining(segment().toString());
		}
		assertThat(Files.readAllBytes(segment())).isEqualTo(damaged);
	}

	@Test
	void aLastWriteThatEndsAtAnyByteIsDropped() throws IOException {
		write(commands(5, 7));
		for (int cut = this.begin; cut < this.end - 1; cut++) {
			byte[] torn = this.written.clone();
			Arrays.fill(torn, cut, this.end, (byte) 0);
			assertDropped(torn, cut);
		}
	}

	/** As after an incomplete copy. The missing data had been confirmed. */
	@Test
	void aFileThatEndsWithOrWithinARecordIsRefused() throws IOException {
		write(commands(5, 7));
		for (int cut = this.begin; cut <= this.end; cut++) {
			Files.write(segment(), Arrays.copyOf(this.written, cut));
			try (StorageFactory factory = open()) {
				assertThatExceptionOfType(StorageException.class).as("cut at %s", cut)
					.isThrownBy(() -> factory.open(LOG))
					.withMessageContaining("is truncated");
			}
		}
		Files.write(segment(), Arrays.copyOf(this.written, this.end + SECTOR));
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().acceptedIndex()).isEqualTo(7);
		}
	}

	/** The process may end again at that moment. */
	@Test
	void aFileMayBeShortWhileTheSpaceOfATornWriteIsGivenBack() throws IOException {
		write(commands(5, 7));
		Files.write(segment(), Arrays.copyOf(this.written, this.begin));
		Path mark = Files.createFile(segment().resolveSibling("torn-0000000001"));

		for (int opening = 0; opening < 2; opening++) {
			try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
				assertThat(storage.load().acceptedIndex()).isEqualTo(5);
			}
			assertThat(segment()).hasSize(this.written.length);
			assertThat(mark).doesNotExist();
		}
	}

	/**
	 * The file has space for further records again. Otherwise, the next start would treat
	 * it as truncated.
	 */
	@Test
	void aFileThatLacksOnlyZerosGetsThemBack() throws IOException {
		write(commands(5, 7));
		Files.write(segment(), Arrays.copyOf(this.written, this.end + SECTOR));
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			storage.write(List.of(new Append(7, LONG)));
		}
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().acceptedIndex()).isEqualTo(9);
		}
	}

	/** The file has exceeded its size, so its previous length is unknown. */
	@Test
	void aLongFileLosesNoRecordWhileTheSpaceOfATornWriteIsGivenBack() throws IOException {
		write(List.of(command(5, bytes(50_001, 1))));
		Files.write(segment(), Arrays.copyOf(this.written, this.end));
		Files.createFile(segment().resolveSibling("torn-0000000001"));
		for (int opening = 0; opening < 3; opening++) {
			try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
				assertThat(storage.load().acceptedIndex()).as("opening %s", opening).isEqualTo(6);
			}
		}
	}

	@Test
	void aLastWriteThatLacksAnySectorsIsDropped() throws IOException {
		write(LONG);
		assertDroppedWithoutSectors();
	}

	@Test
	void aLongLastWriteThatLacksAnySectorsIsDropped() throws IOException {
		write(LONGER);
		assertDroppedWithoutSectors();
	}

	private void assertDroppedWithoutSectors() throws IOException {
		Random random = new Random(3);
		for (int round = 0; round < 100; round++) {
			byte[] torn = this.written.clone();
			int sure = this.begin / SECTOR + random.nextInt(this.end / SECTOR - this.begin / SECTOR);
			for (int sector = this.begin / SECTOR; sector <= this.end / SECTOR; sector++) {
				if (sector == sure || random.nextInt(3) == 0) {
					Arrays.fill(torn, Math.max(this.begin, sector * SECTOR), Math.min(this.end, (sector + 1) * SECTOR),
							(byte) 0);
				}
			}
			assertDropped(torn, round);
		}
	}

	/**
	 * Overwritten data may return after a power failure, if the sync had failed and the
	 * next start found the new data in the cache.
	 */
	@Test
	void theSpaceOfADroppedWriteIsNoLongerThatOfTheFile() throws Exception {
		write(List.of(command(5, bytes(100_000, 5))));
		byte[] torn = this.written.clone();
		Arrays.fill(torn, this.end - SECTOR, this.end, (byte) 0);
		put(torn);

		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.load().acceptedIndex()).isEqualTo(5);
			assertThat(Files.size(segment())).isEqualTo(torn.length);
			assertThat(bytesOnDisk(segment())).isLessThan(100_000);
		}
	}

	private static long bytesOnDisk(Path file) throws IOException {
		Process stat = new ProcessBuilder("stat", "-c", "%b", file.toString()).start();
		return 512
				* Long.parseLong(new String(stat.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip());
	}

	@Test
	void aChangedByteIsDamageWhereverItIs() throws IOException {
		write(LONG);
		for (int at = SegmentFile.HEADER_BYTES; at < this.end; at += (at < this.begin + 100 || at > this.end - 100) ? 1
				: 37) {
			byte[] damaged = this.written.clone();
			damaged[at] ^= 0x10;
			assertRefused(damaged, at);
		}
		put(this.written);
		try (StorageFactory factory = open(); Storage storage = factory.open(LOG)) {
			assertThat(storage.entries(5, 10, 10_000)).isEqualTo(LONG);
		}
	}

	@Test
	void aChangedByteOfALongWriteIsDamageWhereverItIs() throws IOException {
		write(LONGER);
		assertThat(this.end % SegmentChannel.BLOCK).isZero();
		for (int at = this.begin; at < this.end; at += (at > this.end - 5000) ? 501 : 5003) {
			byte[] damaged = this.written.clone();
			damaged[at] ^= 0x10;
			assertRefused(damaged, at);
		}
	}

	@Test
	void whatIsMissingBeforeTheLastWriteIsDamage() throws IOException {
		write(LONG);
		for (int from = SegmentFile.HEADER_BYTES; from < this.begin; from += 8) {
			byte[] damaged = this.written.clone();
			Arrays.fill(damaged, from, Math.min(this.begin, from + 64), (byte) 0);
			assertRefused(damaged, from);
		}
	}

}
