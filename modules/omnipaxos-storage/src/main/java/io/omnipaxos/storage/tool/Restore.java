package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Random;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupReader;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;

/** Restores a backup as a {@linkplain NewHistory new history}. */
final class Restore {

	/** How long applications keep the results of transactional steps. */
	private static final Duration STEPS_KEPT = Duration.ofDays(7);

	private final PrintStream out;

	private final Path file;

	private final Inventory logs = new Inventory();

	private final BackupHeader header;

	/**
	 * Reads the whole file, so that a damaged one changes nothing.
	 * @param partial whether the user accepts that it lacks the table of workflows
	 */
	Restore(PrintStream out, Path file, boolean partial) {
		this.out = out;
		this.file = file;
		this.header = Backup.check(out, file, this.logs, partial);
	}

	/** Returns the name of the cluster that the backup was taken of. */
	String cluster() {
		return this.header.cluster();
	}

	/**
	 * Fills the empty storage of a node.
	 * @param cluster another name for the cluster, or {@code null}
	 * @param forMemory whether the storage counts as memory, so that nodes in memory get
	 * votes, and finally take over. Their stop-signs then end its majority, so that it
	 * can't bring the backup back
	 */
	void into(Place to, @Nullable String cluster, NodeId node, boolean forMemory) {
		if (forMemory && !this.logs.trimmed().isEmpty()) {
			throw new StorageException(
					("The logs %s were trimmed, so no node in memory can fetch them. Restore the backup"
							+ " for a single node, without --memory")
						.formatted(this.logs.trimmed()),
					null);
		}
		NodeIdentity identity = NodeIdentity.draw(Objects.requireNonNullElse(cluster, cluster()), node, forMemory)
			.withFormatLevel(this.header.formatLevel());
		this.logs.tellWhatReturns(this.out);
		to.checkRoom(this.logs.bytes());
		try (FirstNode target = new FirstNode(to, identity, this.header.configurationId())) {
			BackupReader.read(this.file, new WithoutTable(new NewHistory(target), this.logs.rows()));
			target.activate();
		}
		this.out.printf("Restored. %s%n", FirstNode.starting(to, identity));
		if (forMemory) {
			this.out.println("Once those have votes, stop the first node, and delete its storage");
		}
		if (!this.logs.trimmed().isEmpty()) {
			this.out.printf("No other node can be added, because the logs %s were trimmed%n", this.logs.trimmed());
		}
		tellWhatRepeats(to.clusterOf(identity));
		to.markUnclaimed(identity.cluster());
	}

	/**
	 * Fills a shared database.
	 * @param replace whether the logs that the cluster has there are deleted
	 */
	void into(SharedPlace to, boolean replace) {
		if (replace && !to.mayBeNamed(cluster())) {
			throw new StorageException(("%s is a backup of cluster %s, and does not replace the logs of %s. Check the"
					+ " file and the name")
				.formatted(this.file, cluster(), to), null);
		}
		Random random = new SecureRandom();
		SharedTarget target = new SharedTarget(to, this.logs, this.header.formatLevel(), replace,
				(log) -> random.nextLong(1, 1L << 62));
		try {
			BackupReader.read(this.file, new NewHistory(target));
		}
		catch (RuntimeException ex) {
			target.discardAfter(ex);
			throw ex;
		}
		target.activate();
		this.out.printf("Restored. %s%n", to.starting());
		if (!target.hasTable() && !this.logs.rows().isEmpty()) {
			this.out.println("The history of workflows is left out, because this user can't create or use the table"
					+ " omnipaxos_workflow: see docs/reference/sql-schemas.md");
		}
		tellWhatRepeats(to.cluster());
	}

	private void tellWhatRepeats(String name) {
		this.out.printf("Writes after %s are lost, but their outside effects are not. Unfinished steps and effects run"
				+ " again with the same keys. Events and workflows that occur again get other keys, also events of"
				+ " scheduled commands and of the results of effects%n", this.header.time());
		if (this.header.time().plus(STEPS_KEPT).isBefore(Instant.now())) {
			this.out.printf("This backup is older than %s days, and omnipaxos_work_step may have forgotten the"
					+ " transactional steps since then. They then take effect twice, unless you restore the"
					+ " application's tables to the same time%n", STEPS_KEPT.toDays());
		}
		Renaming.tell(this.out, cluster(), name);
	}

}
