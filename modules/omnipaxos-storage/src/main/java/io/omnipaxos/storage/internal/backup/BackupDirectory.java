package io.omnipaxos.storage.internal.backup;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.storage.internal.format.DirectoryProblem;

/**
 * The scheduled backups of one node, in a directory that may have other files too. The
 * name of a backup has its cluster, node, history and time, and only a file with exactly
 * such a name is ever deleted. One thread at a time may add backups.
 */
public final class BackupDirectory {

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	private final Path directory;

	private final String prefix;

	private final int keep;

	/**
	 * Creates an object, but not yet the directory.
	 * @param keep number of backups of one history that stay
	 */
	public BackupDirectory(Path directory, String cluster, NodeId node, int keep) {
		this.directory = directory.toAbsolutePath();
		this.prefix = "%s-%s-".formatted(URLEncoder.encode(cluster, StandardCharsets.UTF_8), node);
		this.keep = keep;
	}

	/** Returns the times of the backups of a history, the earliest first. */
	public List<Instant> times(long history) throws IOException {
		Pattern name = Pattern
			.compile(Pattern.quote(this.prefix) + "(\\d{8}T\\d{6}Z)" + Pattern.quote(suffix(history)));
		return files(name).stream().map((found) -> TIME.parse(found.group(1), Instant::from)).sorted().toList();
	}

	/**
	 * Writes a backup, reads it again, and only then deletes older ones.
	 * @param content writes the backup, and returns the history that it belongs to
	 * @return the new file
	 * @throws StorageException if the backup can't be written, is damaged, or would fill
	 * the disk
	 */
	public Path add(Instant time, Content content) {
		try {
			return replace(time, content);
		}
		catch (IOException ex) {
			throw new StorageException("The backup can't be written: " + DirectoryProblem.of(this.directory, ex), ex);
		}
	}

	private Path replace(Instant time, Content content) throws IOException {
		Disk.createDirectories(this.directory);
		for (MatchResult leftover : files(Pattern.compile(Pattern.quote(this.prefix) + "\\d+\\.unfinished"))) {
			Disk.delete(this.directory.resolve(leftover.group()));
		}
		// Only its owner can read a temporary file.
		Path unfinished = Files.createTempFile(this.directory, this.prefix, ".unfinished");
		try {
			long history = write(unfinished, content);
			BackupReader.check(unfinished);
			Path file = fileOf(time, history);
			Disk.putInPlace(unfinished, file);
			deleteOld(history, file);
			return file;
		}
		finally {
			Disk.delete(unfinished);
		}
	}

	private long write(Path file, Content content) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
			long history = content.writeTo(() -> new SparingStream(channel, Files.getFileStore(file)));
			channel.force(true);
			return history;
		}
	}

	/** After a wrong clock, the latest backup may not have the latest time. */
	private void deleteOld(long history, Path latest) throws IOException {
		List<Path> others = times(history).stream()
			.map((time) -> fileOf(time, history))
			.filter((file) -> !file.equals(latest))
			.toList();
		for (Path old : others.subList(0, Math.max(0, others.size() - (this.keep - 1)))) {
			Disk.delete(old);
		}
	}

	private Path fileOf(Instant time, long history) {
		return this.directory.resolve(this.prefix + TIME.format(time) + suffix(history));
	}

	private static String suffix(long history) {
		return "-%s.backup".formatted(HexFormat.of().toHexDigits(history));
	}

	private List<MatchResult> files(Pattern name) throws IOException {
		List<Path> files = Files.isDirectory(this.directory) ? Disk.list(this.directory) : List.of();
		return files.stream()
			.map((file) -> name.matcher(String.valueOf(file.getFileName())))
			.filter(Matcher::matches)
			.map(Matcher::toMatchResult)
			.toList();
	}

	@Override
	public String toString() {
		return this.directory.toString();
	}

	/** Writes a backup. */
	@FunctionalInterface
	public interface Content {

		/** Returns the history that the backup belongs to. */
		long writeTo(BackupTarget target) throws IOException;

	}

}
