package io.omnipaxos.storage.internal.backup;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static io.omnipaxos.test.internal.storage.StorageSamples.goingOn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BackupReaderTests {

	private static final BackupHeader HEADER = new BackupHeader("shop", 3, Instant.parse("2026-01-02T03:04:05Z"),
			FormatLevels.FIRST);

	@TempDir
	private Path directory;

	private static void writeLogs(LogSink sink) {
		sink.begin(new LogStart("empty", 0, null));
		sink.end();
		sink.begin(new LogStart("Bücher", 7, new StoredSnapshot(new SnapshotId(2, 7), 5)));
		sink.snapshot(Payload.ofText("abc"));
		sink.snapshot(Payload.ofText("de"));
		sink.entries(List.of(command(7), goingOn(8)));
		sink.entries(List.of(command(9)));
		sink.end();
		sink.begin(new LogStart("trimmed", 4, null));
		sink.entries(List.of(command(4)));
		sink.end();
	}

	private static byte[] backup() {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		BackupWriter writer = new BackupWriter(bytes, HEADER);
		writeLogs(writer);
		writer.finish();
		return bytes.toByteArray();
	}

	@Test
	void whatWasWrittenIsRead() throws IOException {
		assertIsRead(backup());
	}

	/** The file was written by the first release with backups, and must never change. */
	@Test
	void theFirstFormatIsRead() throws IOException {
		try (InputStream released = getClass().getResourceAsStream("format-1.backup")) {
			assertIsRead(released.readAllBytes());
		}
	}

	/**
	 * The file was written by the first release with such rows, and must never change.
	 */
	@Test
	void rowsOfWorkflowsAreRead() throws IOException {
		Calls read = new Calls();
		try (InputStream released = getClass().getResourceAsStream("format-2.backup")) {
			BackupReader.read(Files.write(this.directory.resolve("backup"), released.readAllBytes()), read);
		}

		assertThat(read.all).containsExactly(new LogStart("omnipaxos.work", 0, null),
				new WorkflowRow(new Head("ä\0", "order", "WAITING", 1, 2, "line", 3, 4), "pay", "\"😀\"", null, "[]",
						"{}"),
				new WorkflowRow(new Head("b", "order", "DONE", 5, 6, "ended", 7, 8), null, null, "9", null, "{}"),
				"end");
	}

	private void assertIsRead(byte[] backup) throws IOException {
		Calls expected = new Calls();
		writeLogs(expected);
		Calls read = new Calls();

		assertThat(BackupReader.read(Files.write(this.directory.resolve("backup"), backup), read)).isEqualTo(HEADER);
		assertThat(read.all).isEqualTo(expected.all);
	}

	@Test
	void aChangeOfAnyByteIsRefused() throws IOException {
		byte[] whole = backup();
		for (int i = 0; i < whole.length; i++) {
			byte[] changed = whole.clone();
			changed[i] ^= (byte) (1 << (i % 8));
			assertIsRefused(changed, (i < BackupFormat.signature().length) ? "is not a backup" : "is damaged");
		}
	}

	@Test
	void aFileOfAnyOtherLengthIsRefused() throws IOException {
		byte[] whole = backup();
		for (int length = 0; length < whole.length; length++) {
			assertIsRefused(Arrays.copyOf(whole, length),
					(length < BackupFormat.signature().length) ? "is not a backup" : "is incomplete");
		}
		assertIsRefused(Arrays.copyOf(whole, whole.length + 1), "there are bytes after its end");
	}

	@Test
	void aLaterFormatIsNamed() throws IOException {
		ByteBuffer later = ByteBuffer.allocate(100).put(BackupFormat.signature()).putInt(4).put((byte) 1).putInt(0);
		CRC32C checksum = new CRC32C();
		checksum.update(later.array(), 0, later.position());
		later.putInt((int) checksum.getValue()).putInt((int) checksum.getValue());

		assertIsRefused(later.array(), "has format 4, and this release reads formats up to 3");
	}

	@Test
	void aRefusalThatWasSavedInsteadOfTheBackupIsNamed() throws IOException {
		assertIsRefused(Payload.ofText("{\"reason\":\"There is no majority\"}").array(), "the request for the backup");
	}

	private void assertIsRefused(byte[] content, String reason) throws IOException {
		Path file = Files.write(this.directory.resolve("backup"), content);
		assertThatExceptionOfType(StorageException.class).as(HexFormat.of().formatHex(content))
			.isThrownBy(() -> BackupReader.read(file, new Calls()))
			.withMessageContaining(reason);
	}

	private static final class Calls implements LogSink {

		private final List<Object> all = new ArrayList<>();

		@Override
		public void begin(LogStart log) {
			this.all.add(log);
		}

		@Override
		public void snapshot(Payload piece) {
			this.all.add(piece);
		}

		@Override
		public void entries(List<Entry> entries) {
			this.all.addAll(entries);
		}

		@Override
		public void workflows(List<WorkflowRow> rows) {
			this.all.addAll(rows);
		}

		@Override
		public void end() {
			this.all.add("end");
		}

	}

}
