package io.omnipaxos.storage.internal.backup;

import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataOutput;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.WorkflowRow;

/** Writes a backup, which is only valid once it is {@linkplain #finish() finished}. */
public final class BackupWriter implements LogSink {

	private static final int BLOCK_BYTES = 1 << 20;

	private final CRC32C checksum = new CRC32C();

	private final DataOutputStream unchecked;

	private final DataOutputStream checked;

	private final TableUse table = new TableUse();

	/** Index of the next entry. */
	private long next;

	/**
	 * Begins a backup.
	 * @param out stream that the caller closes
	 */
	public BackupWriter(OutputStream out, BackupHeader header) {
		this.unchecked = new DataOutputStream(new BufferedOutputStream(out));
		this.checked = new DataOutputStream(new CheckedOutputStream(this.unchecked, this.checksum));
		write(this.checked, (file) -> {
			file.write(BackupFormat.signature());
			file.writeInt(header.version());
		});
		record(BackupFormat.HEADER, bytesOf((content) -> {
			content.writeUTF(header.cluster());
			content.writeInt(header.configurationId());
			content.writeLong(header.time().toEpochMilli());
			if (header.version() == BackupFormat.WITH_LEVEL) {
				content.writeInt(header.formatLevel());
				content.writeBoolean(header.hasTable());
			}
		}));
	}

	@Override
	public void begin(LogStart log) {
		StoredSnapshot snapshot = log.snapshot();
		record(BackupFormat.LOG, bytesOf((content) -> {
			content.writeUTF(log.name());
			content.writeLong(log.index());
			content.writeLong((snapshot != null) ? snapshot.id().base() : -1);
			content.writeLong((snapshot != null) ? snapshot.size() : 0);
			for (ProposalId id : log.sessions().last()) {
				content.writeLong(id.pid().value());
				content.writeLong(id.session());
				content.writeLong(id.seq());
			}
		}));
		this.next = log.index();
		this.table.begin(log);
	}

	@Override
	public void snapshot(Payload piece) {
		record(BackupFormat.SNAPSHOT, piece.array());
		this.table.snapshot(piece);
	}

	@Override
	public void entries(List<Entry> entries) {
		EntryBlock.of(this.next, entries, BLOCK_BYTES).forEach((block) -> record(BackupFormat.ENTRIES, block.bytes()));
		this.next += entries.size();
		this.table.entries(entries);
	}

	@Override
	public void workflows(List<WorkflowRow> rows) {
		record(BackupFormat.WORKFLOWS, bytesOf((content) -> WorkflowRecords.write(rows, content)));
	}

	@Override
	public void end() {
		record(BackupFormat.END_OF_LOG, new byte[0]);
	}

	/** Returns whether the logs so far are incomplete without the table of workflows. */
	public boolean needsTable() {
		return this.table.hasEvicted();
	}

	/** Ends the backup, and flushes the stream. */
	public void finish() {
		record(BackupFormat.END, new byte[0]);
		write(this.unchecked, (file) -> this.unchecked.flush());
	}

	private void record(int kind, byte[] content) {
		write(this.checked, (file) -> {
			file.writeByte(kind);
			file.writeInt(content.length);
			this.unchecked.writeInt((int) this.checksum.getValue());
			file.write(content);
			this.unchecked.writeInt((int) this.checksum.getValue());
		});
	}

	private static byte[] bytesOf(Writing content) {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		write(new DataOutputStream(bytes), content);
		return bytes.toByteArray();
	}

	private static void write(DataOutput out, Writing writing) {
		try {
			writing.to(out);
		}
		catch (IOException ex) {
			throw new StorageException("The backup can't be written: " + ex.getMessage(), ex);
		}
	}

	@FunctionalInterface
	private interface Writing {

		void to(DataOutput out) throws IOException;

	}

}
