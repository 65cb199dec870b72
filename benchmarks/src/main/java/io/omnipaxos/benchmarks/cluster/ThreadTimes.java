package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Processor times of the threads of some processes. Threads whose names only differ in
 * numbers are combined. Only available on Linux, which truncates names to fifteen
 * characters.
 *
 * @param nanos processor time by name
 */
record ThreadTimes(Map<String, Long> nanos) {

	private static final Path PROCESSES = Path.of("/proc");

	/** Smaller shares are not printed. */
	private static final double LEAST_SHARE = 0.01;

	ThreadTimes {
		nanos = Map.copyOf(nanos);
	}

	static ThreadTimes of(Stream<ProcessHandle> processes) {
		Map<String, Long> nanos = new TreeMap<>();
		processes.flatMap(ThreadTimes::threads).forEach((thread) -> add(thread, nanos));
		return new ThreadTimes(nanos);
	}

	private static Stream<Path> threads(ProcessHandle process) {
		Path tasks = PROCESSES.resolve(process.pid() + "/task");
		try (Stream<Path> threads = Files.list(tasks)) {
			return threads.toList().stream();
		}
		catch (NoSuchFileException ex) {
			// The process has ended, or this is not Linux.
			return Stream.empty();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static void add(Path thread, Map<String, Long> nanos) {
		try {
			String name = Files.readString(thread.resolve("comm")).strip().replaceAll("[-#]?\\d+", "");
			String onProcessor = Files.readString(thread.resolve("schedstat")).split(" ")[0];
			nanos.merge(name, Long.parseLong(onProcessor), Long::sum);
		}
		catch (IOException ex) {
			// The thread has ended in the meantime, which causes different exceptions.
			return;
		}
	}

	/**
	 * Returns the difference to an earlier measurement, without threads that have ended.
	 */
	ThreadTimes since(ThreadTimes before) {
		Map<String, Long> added = new TreeMap<>();
		this.nanos.forEach((name, now) -> added.put(name, Math.max(0, now - before.nanos.getOrDefault(name, 0L))));
		return new ThreadTimes(added);
	}

	ThreadTimes plus(ThreadTimes other) {
		Map<String, Long> sum = new TreeMap<>(this.nanos);
		other.nanos.forEach((name, more) -> sum.merge(name, more, Long::sum));
		return new ThreadTimes(sum);
	}

	/** Returns the microseconds per entry, in descending order. */
	String perEntry(long entries) {
		long total = this.nanos.values().stream().mapToLong(Long::longValue).sum();
		List<Map.Entry<String, Long>> longest = this.nanos.entrySet()
			.stream()
			.filter((thread) -> thread.getValue() > total * LEAST_SHARE)
			.sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
				.thenComparing(Map.Entry.comparingByKey()))
			.toList();
		return longest.stream()
			.map((thread) -> String.format(Locale.ROOT, "%s %.3f", thread.getKey(), thread.getValue() / 1e3 / entries))
			.collect(Collectors.joining(", "));
	}

}
