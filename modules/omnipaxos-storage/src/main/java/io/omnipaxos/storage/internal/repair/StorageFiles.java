package io.omnipaxos.storage.internal.repair;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.disk.CalmIo;
import io.omnipaxos.storage.internal.disk.Disk;
import io.omnipaxos.support.internal.repair.StoragePlace;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files of a storage, which a repair moves to a directory next to them. That
 * directory is also the record of the repair: it is created for the decision, and gets
 * its final name once it has all files. So a start after a crash repeats the rest.
 */
public final class StorageFiles implements StoragePlace {

	private static final Logger logger = LoggerFactory.getLogger(StorageFiles.class);

	private static final String UNFINISHED = ".new";

	private static final byte[] ENCRYPTED = "H2encrypt".getBytes(StandardCharsets.US_ASCII);

	private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT)
		.withZone(ZoneOffset.UTC);

	private final Path directory;

	/** Begins the names of the marks, because databases may share a directory. */
	private final String prefix;

	private final Pattern parts;

	private final Pattern aside;

	/** The file that a process locks while it has the storage open. */
	private final Path lock;

	private StorageFiles(Path lock, String prefix, String parts) {
		this.lock = lock.toAbsolutePath().normalize();
		this.directory = Objects.requireNonNull(this.lock.getParent());
		this.prefix = prefix;
		this.parts = Pattern.compile(Pattern.quote(prefix) + parts);
		this.aside = Pattern.compile(Pattern.quote(prefix) + "aside-(\\d{8}T\\d{6}Z)(\\.new)?");
	}

	/** Returns those of the storage {@code file}. */
	public static StorageFiles ofDirectory(Path directory) {
		return new StorageFiles(directory.resolve("lock"), "", "(node|log-\\d+)");
	}

	/** Returns the file of H2, its journals, and the counts of its writes. */
	public static StorageFiles ofH2(Path file) {
		return new StorageFiles(file, String.valueOf(file.getFileName()).replaceFirst("mv\\.db$", ""),
				"(mv\\.db|mv\\.db\\.journal-\\d+|omnipaxos)");
	}

	@Override
	public Path directory() {
		return this.directory;
	}

	@Override
	public void setRepairable(boolean repairable) {
		if (repairable == isRepairable()) {
			return;
		}
		unchecked(() -> {
			if (repairable) {
				Files.createFile(repairableMark());
			}
			else {
				Disk.delete(repairableMark());
			}
			Disk.syncDirectory(this.directory);
			return repairable;
		});
	}

	@Override
	public boolean isRepairable() {
		return Files.exists(repairableMark());
	}

	/** H2 takes such a file for damaged if the URL lacks its cipher. */
	public boolean isEncrypted() {
		return Files.exists(this.lock) && unchecked(() -> {
			try (InputStream file = Files.newInputStream(this.lock)) {
				return Arrays.equals(file.readNBytes(ENCRYPTED.length), ENCRYPTED);
			}
		});
	}

	private Path repairableMark() {
		return this.directory.resolve(this.prefix + "repairable");
	}

	@Override
	public boolean isMounted() {
		return Files.exists(this.directory.resolve(VOLUME_MARKER)) || isRepairable() || !copies().isEmpty();
	}

	@Override
	public boolean hasRoom() {
		return unchecked(() -> sizeOf(find(this.parts)) < Files.getFileStore(this.directory).getUsableSpace());
	}

	private static long sizeOf(List<Path> files) throws IOException {
		long size = 0;
		for (Path file : files) {
			size += Files.isDirectory(file) ? sizeOf(Disk.list(file)) : Files.size(file);
		}
		return size;
	}

	@Override
	public void markDamaged() {
		Path target = this.directory.resolve(this.prefix + "aside-" + TIME.format(Instant.now()) + UNFINISHED);
		unchecked(() -> {
			if (find(this.aside).stream().noneMatch(StorageFiles::isUnfinished)) {
				Disk.createDirectory(target);
			}
			return target;
		});
	}

	@Override
	public List<Path> copies() {
		return unchecked(() -> find(this.aside)).stream().filter((copy) -> !isUnfinished(copy)).toList();
	}

	private static boolean isUnfinished(Path copy) {
		return copy.toString().endsWith(UNFINISHED);
	}

	/**
	 * Does what the previous process has decided. Call it before the storage is opened.
	 * @throws StorageException if the files are in use, or can't be moved
	 */
	public void setAsideIfMarked() {
		try {
			for (Path target : find(this.aside).stream().filter(StorageFiles::isUnfinished).toList()) {
				checkUnused();
				if (isOutdated(target) && Disk.list(target).isEmpty()) {
					Disk.delete(target);
				}
				else {
					moveTo(target);
				}
			}
		}
		catch (IOException ex) {
			throw new StorageException("The damaged storage in %s can't be set aside: %s".formatted(this.directory, ex),
					ex);
		}
	}

	/** The other nodes may have lost what they have reported by now. */
	private boolean isOutdated(Path target) {
		String time = this.aside.matcher(String.valueOf(target.getFileName())).replaceFirst("$1");
		return Duration.between(TIME.parse(time, Instant::from), Instant.now()).abs().compareTo(DECISION_LIFE) > 0;
	}

	private void checkUnused() throws IOException {
		if (Files.exists(this.lock)) {
			try (FileChannel channel = FileChannel.open(this.lock, StandardOpenOption.WRITE)) {
				if (channel.tryLock(0, Long.MAX_VALUE, false) == null) {
					throw new IOException("another process has it open");
				}
			}
		}
	}

	/** Without its mark, a storage that is damaged again before it votes stays. */
	private void moveTo(Path target) throws IOException {
		for (Path part : find(this.parts)) {
			Disk.putInPlace(part, target.resolve(String.valueOf(part.getFileName())));
		}
		Disk.delete(repairableMark());
		Disk.syncDirectory(this.directory);
		String name = String.valueOf(target.getFileName());
		Path copy = target.resolveSibling(name.substring(0, name.length() - UNFINISHED.length()));
		Disk.putInPlace(target, copy);
		logger.warn("The damaged storage is now in {}. This node fetches its logs from the others. Check the disk."
				+ " If tables have ever differed between nodes, that directory may have the last copy of their rows",
				copy);
	}

	private List<Path> find(Pattern names) throws IOException {
		return !Files.isDirectory(this.directory) ? List.of()
				: Disk.list(this.directory)
					.stream()
					.filter((file) -> names.matcher(String.valueOf(file.getFileName())).matches())
					.toList();
	}

	private static <T> T unchecked(CalmIo.Work<T> work) {
		try {
			return work.call();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
