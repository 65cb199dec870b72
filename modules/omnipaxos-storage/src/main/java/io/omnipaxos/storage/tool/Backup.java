package io.omnipaxos.storage.tool;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.backup.BackupHeader;
import io.omnipaxos.storage.internal.backup.BackupReader;
import io.omnipaxos.storage.internal.backup.BackupWriter;
import io.omnipaxos.storage.internal.format.DirectoryProblem;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.move.MoveStage;

/** Writes a backup file, which only gets its name once it is complete. */
final class Backup {

	private final PrintStream out;

	private final Path file;

	Backup(PrintStream out, Path file) {
		if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
			throw new IllegalArgumentException("%s exists already. Name a new file for the backup".formatted(file));
		}
		this.out = out;
		this.file = file.toAbsolutePath();
	}

	/**
	 * Reads a whole backup, and tells what it contains.
	 * @param partial whether the user accepts that it lacks the table of workflows
	 */
	static BackupHeader check(PrintStream out, Path file, Inventory logs, boolean partial) {
		BackupHeader header = BackupReader.read(file, logs);
		boolean complete = header.hasTable() || !logs.hasEvicted();
		out.printf("%s is a %s backup of cluster %s, taken at %s%n", file, complete ? "complete" : "partial",
				header.cluster(), header.time());
		logs.lines().forEach(out::println);
		if (!complete) {
			out.println("It lacks the table omnipaxos_workflow, which had the only copy of the workflows that had left"
					+ " the heap. After a restore, those that waited never continue, and finished ones can start again");
			if (!partial) {
				throw new StorageException(("Nothing was changed. Use a dump of the database, or a backup that was not"
						+ " taken with \"local\". If you accept the loss, or that table was empty, add %s")
					.formatted(Arguments.PARTIAL), null);
			}
		}
		return header;
	}

	/** Copies the storage of a stopped node. */
	void of(Place from) {
		try (NodeData data = from.open(); OpenLogs logs = OpenLogs.of(data)) {
			MoveMark.of(data.identity()).filter((mark) -> mark.stage() == MoveStage.ARRIVING).ifPresent((mark) -> {
				throw new StorageException("%s contains an incomplete copy".formatted(from), null);
			});
			String cluster = from.clusterOf(data.identity());
			BackupHeader header = new BackupHeader(cluster, logs.configuration().configurationId(), Instant.now(),
					data.identity().formatLevel());
			write((stream) -> {
				BackupWriter backup = new BackupWriter(stream, header);
				logs.writeTo(backup);
				backup.finish();
			});
		}
	}

	/** Copies the logs in a shared database. */
	void of(SharedPlace from) {
		write((stream) -> from.content().writeBackup(stream, from.cluster()));
	}

	private void write(Consumer<OutputStream> content) {
		Path directory = Objects.requireNonNull(this.file.getParent());
		try {
			// Only its owner can read a temporary file.
			Path unfinished = Files.createTempFile(Files.createDirectories(directory), "omnipaxos", ".new");
			try {
				write(unfinished, content);
				Files.move(unfinished, this.file);
			}
			finally {
				Files.deleteIfExists(unfinished);
			}
		}
		catch (IOException ex) {
			throw new StorageException(
					"The backup %s can't be written: %s".formatted(this.file, DirectoryProblem.of(directory, ex)), ex);
		}
		check(this.out, this.file, new Inventory(), false);
	}

	private static void write(Path file, Consumer<OutputStream> content) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			content.accept(Channels.newOutputStream(channel));
			channel.force(true);
		}
	}

}
