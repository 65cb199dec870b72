package io.omnipaxos.storage.internal.jdbc;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.EntryBlock;
import io.omnipaxos.storage.internal.format.LogHeader;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits what a crash has left in journals, whether or not the node still uses them. A
 * journal that lacks writes stops the start, unless the operator has accepted the loss.
 */
final class JournalRecovery {

	private static final Logger logger = LoggerFactory.getLogger(JournalRecovery.class);

	private JournalRecovery() {
	}

	/**
	 * Completes the tables of all logs, including those that the node never opens.
	 * @return identity of the data, which is new if the node has lost its vote
	 */
	static NodeIdentity recoverAll(Database database, NodeIdentity identity) {
		Path file = database.dialect().file();
		if (file == null) {
			return identity;
		}
		NodeIdentity current = identity;
		for (String log : database.read("The logs can't be read",
				(connection) -> LogRow.abandonedWithJournal(connection, database.dialect()))) {
			TableWriter tables = new TableWriter(database, current, log);
			try {
				replay(tables);
			}
			catch (IOException ex) {
				if (!(ex instanceof JournalFile.LostException) || !Files.exists(consentOf(file))) {
					throw refusal(tables, ex);
				}
				current = acceptLoss(database, current, tables);
			}
			finally {
				tables.close();
			}
		}
		try {
			Disk.delete(consentOf(file));
		}
		catch (IOException ex) {
			throw new StorageException(String.valueOf(ex.getMessage()), ex);
		}
		return current;
	}

	/** Completes the tables of a log that is being opened, and deletes its journal. */
	static void recover(TableWriter tables) {
		try {
			replay(tables);
		}
		catch (IOException ex) {
			throw refusal(tables, ex);
		}
	}

	private static void replay(TableWriter tables) throws IOException {
		DatabaseFile database = tables.file();
		LogRow row = tables.row();
		if (row.namesJournal()) {
			if (database == null || Files.notExists(database.journal())) {
				throw new JournalFile.LostException("is missing");
			}
			try (JournalFile file = new JournalFile(database.journal())) {
				List<JournalFile.Write> writes = file.read(row.journal());
				long synced = database.journaledAfter(row.writeCount());
				if (writes.size() < synced) {
					throw new JournalFile.LostException(
							"has only %s of the %s writes that were on the disk".formatted(writes.size(), synced));
				}
				commit(writes, tables);
			}
		}
		if (database != null) {
			Disk.delete(database.journal());
		}
	}

	private static void commit(List<JournalFile.Write> writes, TableWriter tables) {
		LogRow row = tables.row();
		LogHeader header = row.header();
		List<EntryBlock> blocks = new ArrayList<>();
		for (JournalFile.Write write : writes) {
			if (write.block().size() > 0) {
				blocks.add(EntryBlock.stored(header.state().acceptedIndex(), write.block().array()));
			}
			header = LogHeader.of(row.logId(), row.name(), write.header().array());
		}
		tables.checkpoint(blocks, header);
	}

	/** The journal may have had a promise, so the vote goes before the row forgets it. */
	private static NodeIdentity acceptLoss(Database database, NodeIdentity identity, TableWriter tables) {
		ClusterConfig configuration = tables.row().header().state().configuration();
		boolean hasPeers = configuration != null && configuration.nodes().size() > 1;
		NodeIdentity next = hasPeers ? CopyCheck.renewed(database, identity) : identity;
		commit(List.of(), tables);
		logger.warn("Log {} continues without the writes in its journal{}", tables.row().name(),
				hasPeers ? ". This node follows the others without a vote until you add it again" : "");
		return next;
	}

	/** Returns the file with which an operator accepts a loss, for one start. */
	private static Path consentOf(Path database) {
		return Path.of(database + ".accept-loss");
	}

	private static StorageException refusal(TableWriter tables, IOException cause) {
		String log = tables.row().name();
		DatabaseFile database = tables.file();
		if (database == null) {
			return new StorageException(
					("The latest writes of log %s are in a journal next to the original file of H2."
							+ " Start and stop the node on that file, before you move its tables")
						.formatted(log),
					null);
		}
		if (!(cause instanceof JournalFile.LostException)) {
			return new StorageException("The journal of log %s can't be used: %s".formatted(log, cause.getMessage()),
					cause);
		}
		return new StorageDamagedException(
				("The latest writes of log %s are in the journal %s, which %s. If the database was"
						+ " copied after a crash, copy all its files. If the journal is lost, as in a backup of a running"
						+ " node, create the empty file %s, and start again. A single node then loses up to a second of writes."
						+ " A node with peers gets those writes back, but has no vote until you add it again."
						+ " If that leaves no majority, see docs/log/lost-disk.md")
					.formatted(log, database.journal(), cause.getMessage(), consentOf(database.path())),
				null);
	}

}
