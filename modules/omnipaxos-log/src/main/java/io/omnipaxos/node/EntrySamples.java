package io.omnipaxos.node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Samples of entries that an application keeps with its tests, to ensure that its types
 * can read what earlier releases have stored. A test fails if a type was changed so that
 * older entries can no longer be read.
 * <p>
 * Each sample is a file with the bytes of one entry. Put them under version control, and
 * never change or remove one while a log may contain such an entry.
 */
public final class EntrySamples {

	private final Path directory;

	private EntrySamples(Path directory) {
		this.directory = directory;
	}

	/**
	 * Returns the samples in a directory, with a subdirectory for each log.
	 * @param directory directory, such as {@code src/test/resources/entries}; created
	 * with the first sample
	 */
	public static EntrySamples in(Path directory) {
		return new EntrySamples(directory);
	}

	/**
	 * Asserts that a type still reads every sample of its log. If an entry is written in
	 * a new form, it is added as a sample for later releases.
	 * @param type current type
	 * @param entries current entries, one of each kind
	 * @param <T> type of the entries
	 * @return the entries read from all samples, in the order in which they were added
	 * @throws AssertionError if a sample can't be read; the message names the file
	 */
	public <T> List<T> check(EntryType<T> type, List<T> entries) {
		return check(type.name(), type.codec(), entries);
	}

	/**
	 * Same as above for the values of a codec, such as the snapshots of a log.
	 * @param name name of the directory for the samples
	 * @param codec current codec
	 * @param values current values, one of each kind
	 * @param <T> type of the values
	 * @return the values read from all samples
	 * @throws AssertionError if a sample can't be read; the message names the file
	 */
	public <T> List<T> check(String name, EntryCodec<T> codec, List<T> values) {
		Path own = this.directory.resolve(name);
		try {
			List<Path> files = files(own);
			List<byte[]> samples = new ArrayList<>();
			List<T> read = new ArrayList<>();
			for (Path file : files) {
				byte[] sample = Files.readAllBytes(file);
				samples.add(sample);
				read.add(read(codec, sample, file));
			}
			for (T value : values) {
				byte[] written = codec.encode(value);
				if (samples.stream().noneMatch((sample) -> Arrays.equals(sample, written))) {
					Files.createDirectories(own);
					samples.add(written);
					Files.write(own.resolve(String.format(Locale.ROOT, "%04d.json", samples.size())), written);
					read.add(codec.decode(written));
				}
			}
			return read;
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The samples in %s can't be used: %s".formatted(own, ex.getMessage()), ex);
		}
	}

	private static List<Path> files(Path directory) throws IOException {
		if (!Files.isDirectory(directory)) {
			return List.of();
		}
		try (Stream<Path> files = Files.list(directory)) {
			return files.filter((file) -> file.toString().endsWith(".json")).sorted().toList();
		}
	}

	private static <T> T read(EntryCodec<T> codec, byte[] sample, Path file) {
		try {
			return codec.decode(sample);
		}
		catch (RuntimeException ex) {
			throw new AssertionError("Entries like %s can no longer be read, but a log may contain them: %s"
				.formatted(file, ex.getMessage()), ex);
		}
	}

}
