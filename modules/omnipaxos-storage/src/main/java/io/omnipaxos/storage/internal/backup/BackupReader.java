package io.omnipaxos.storage.internal.backup;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInput;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.format.FormatLevels;

/** Reads a backup file once, and passes on only what its checksums have confirmed. */
public final class BackupReader {

	private final Path file;

	private final CRC32C checksum = new CRC32C();

	private final DataInputStream unchecked;

	private final DataInputStream checked;

	/** Kind of the record that was read last. */
	private int kind;

	private byte[] content = {};

	private BackupReader(Path file, InputStream in) {
		this.file = file;
		this.unchecked = new DataInputStream(new BufferedInputStream(in));
		this.checked = new DataInputStream(new CheckedInputStream(this.unchecked, this.checksum));
	}

	/**
	 * Reads a whole file.
	 * @throws StorageException if it is no backup that this release can read, or is
	 * damaged. The sink may have received a part of it
	 */
	public static BackupHeader read(Path file, LogSink sink) {
		if (!Files.isRegularFile(file)) {
			throw new StorageException("There is no file " + file.toAbsolutePath(), null);
		}
		try (InputStream in = Files.newInputStream(file)) {
			return new BackupReader(file, in).readInto(sink);
		}
		catch (EOFException ex) {
			throw new StorageException(
					"The backup %s is incomplete. Its download or copy may have been interrupted".formatted(file), ex);
		}
		catch (IOException ex) {
			throw new StorageException("The backup %s can't be read: %s".formatted(file,
					(ex instanceof AccessDeniedException) ? "access is denied" : ex.getMessage()), ex);
		}
	}

	/** Reads a whole file, and throws the same exceptions. */
	static void check(Path file) {
		read(file, new LogSink() {

			@Override
			public void begin(LogStart log) {
			}

			@Override
			public void snapshot(Payload piece) {
			}

			@Override
			public void entries(List<Entry> entries) {
			}

			@Override
			public void end() {
			}

		});
	}

	private BackupHeader readInto(LogSink sink) throws IOException {
		checkSignature();
		int version = this.checked.readInt();
		// Every version begins with a record, whose checksum tells a later one from
		// damage.
		next();
		if (version < BackupFormat.FIRST_VERSION || version > BackupFormat.WITH_LEVEL) {
			throw new StorageException(
					("The backup %s has format %s, and this release reads formats up to %s. Restore it"
							+ " with the release that wrote it")
						.formatted(this.file, version, BackupFormat.WITH_LEVEL),
					null);
		}
		DataInput fields = fields(BackupFormat.HEADER);
		boolean hasLevel = version == BackupFormat.WITH_LEVEL;
		BackupHeader header = new BackupHeader(fields.readUTF(), fields.readInt(),
				Instant.ofEpochMilli(fields.readLong()),
				hasLevel ? FormatLevels.readable(fields.readInt()) : FormatLevels.FIRST,
				hasLevel ? fields.readBoolean() : version == BackupFormat.WITH_TABLE);
		for (next(); this.kind != BackupFormat.END; next()) {
			readLog(sink);
		}
		require(this.unchecked.read() < 0, "there are bytes after its end");
		return header;
	}

	private void checkSignature() throws IOException {
		byte[] expected = BackupFormat.signature();
		byte[] found = this.checked.readNBytes(expected.length);
		if (!Arrays.equals(found, expected)) {
			boolean json = found.length > 0 && found[0] == '{';
			throw new StorageException(
					"%s is not a backup of OmniPaxos%s".formatted(this.file,
							json ? ". It may contain the reason why the request for the backup was refused" : ""),
					null);
		}
	}

	private void readLog(LogSink sink) throws IOException {
		DataInputStream fields = fields(BackupFormat.LOG);
		String name = fields.readUTF();
		long index = fields.readLong();
		long base = fields.readLong();
		long missing = fields.readLong();
		sink.begin(new LogStart(name, index,
				(base >= 0) ? new StoredSnapshot(new SnapshotId(base, index), missing) : null, 0, sessions(fields)));
		for (next(); this.kind == BackupFormat.SNAPSHOT; next()) {
			missing -= this.content.length;
			sink.snapshot(Payload.of(this.content));
		}
		require(missing == 0, "the snapshot of log %s has a wrong size".formatted(name));
		for (; this.kind == BackupFormat.ENTRIES; next()) {
			EntryBlock block = EntryBlock.stored(index, this.content);
			index = block.end();
			sink.entries(block.before(index));
		}
		for (; this.kind == BackupFormat.WORKFLOWS; next()) {
			sink.workflows(WorkflowRecords.read(fields(BackupFormat.WORKFLOWS)));
		}
		require(this.kind == BackupFormat.END_OF_LOG, "log %s has no end".formatted(name));
		sink.end();
	}

	private static SessionTable sessions(DataInputStream rest) throws IOException {
		List<ProposalId> last = new ArrayList<>();
		while (rest.available() > 0) {
			last.add(new ProposalId(new NodeId(rest.readLong()), rest.readLong(), rest.readLong()));
		}
		return new SessionTable(last);
	}

	private void next() throws IOException {
		this.kind = this.checked.readUnsignedByte();
		int length = this.checked.readInt();
		verify();
		this.content = new byte[length];
		this.checked.readFully(this.content);
		verify();
	}

	private void verify() throws IOException {
		require(this.unchecked.readInt() == (int) this.checksum.getValue(), "a checksum is wrong");
	}

	private DataInputStream fields(int expected) {
		require(this.kind == expected, "it has a record of kind %s instead of %s".formatted(this.kind, expected));
		return new DataInputStream(new ByteArrayInputStream(this.content));
	}

	private void require(boolean condition, String damage) {
		if (!condition) {
			throw new StorageException(
					"The backup %s is damaged: %s. Use another copy or backup".formatted(this.file, damage), null);
		}
	}

}
