package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The resources of an idle node after a garbage collection.
 *
 * @param threads number of threads by their name without numbers
 * @param files number of open files, including connections
 * @param heapMegabytes memory in use
 */
record Footprint(Map<String, Long> threads, long files, long heapMegabytes) {

	private static final Pattern THREAD = Pattern.compile("^\"([^\"]+)\"", Pattern.MULTILINE);

	/** Allowed difference for threads and files that come and go. */
	private static final int A_FEW = 3;

	/** Caches of the database and the log, which fill over time. */
	private static final int CACHES_MEGABYTES = 16;

	/** Memory for each request, so that its repetition gets the same answer. */
	private static final int ANSWER_BYTES = 250;

	/** Number of answers that are kept. */
	private static final long ANSWERS = 100_000;

	static Footprint of(SampleNode node) throws IOException {
		return of(node, node.client());
	}

	/**
	 * A caller that checks several times uses one client, which leaves no connections
	 * behind.
	 */
	static Footprint of(SampleNode node, KvClient client) throws IOException {
		ask(node, "GC.run");
		Map<String, Long> threads = THREAD.matcher(ask(node, "Thread.print"))
			.results()
			.collect(Collectors.groupingBy((thread) -> thread.group(1).replaceAll("\\d+", ""), TreeMap::new,
					Collectors.counting()));
		return new Footprint(threads, (long) client.metric("process.files.open"),
				(long) client.metric("jvm.memory.used?tag=area:heap") >> 20);
	}

	/** Returns the maximum of each value. */
	Footprint or(Footprint other) {
		Map<String, Long> most = new TreeMap<>(this.threads);
		other.threads.forEach((name, count) -> most.merge(name, count, Math::max));
		return new Footprint(most, Math.max(this.files, other.files),
				Math.max(this.heapMegabytes, other.heapMegabytes));
	}

	/**
	 * Returns the differences from an earlier footprint.
	 * @param earlier the earlier footprint
	 * @param requests number of requests with an id since then
	 */
	List<String> excessOver(Footprint earlier, long requests) {
		List<String> excess = new ArrayList<>();
		this.threads.forEach((name, count) -> {
			if (count > earlier.threads.getOrDefault(name, 0L) + A_FEW) {
				excess.add("%d threads %s".formatted(count, name));
			}
		});
		if (this.files > earlier.files + A_FEW) {
			excess.add("%d open files, %d before".formatted(this.files, earlier.files));
		}
		long answers = (Math.min(requests, ANSWERS) * ANSWER_BYTES) >> 20;
		if (this.heapMegabytes > earlier.heapMegabytes + CACHES_MEGABYTES + answers) {
			excess.add("%d MB of heap, %d before".formatted(this.heapMegabytes, earlier.heapMegabytes));
		}
		return excess;
	}

	private static String ask(SampleNode node, String command) throws IOException {
		Process jcmd = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
				Long.toString(node.processId()), command)
			.redirectErrorStream(true)
			.start();
		return new String(jcmd.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
	}

	@Override
	public String toString() {
		long count = this.threads.values().stream().mapToLong(Long::longValue).sum();
		return "%d threads, %d files, %d MB".formatted(count, this.files, this.heapMegabytes);
	}

}
