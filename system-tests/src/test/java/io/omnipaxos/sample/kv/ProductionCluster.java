package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.omnipaxos.test.FreePorts;

import org.springframework.core.io.ClassPathResource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Three machines with the settings of {@code docs/operate/production.md}, and their
 * supervisor.
 */
final class ProductionCluster implements AutoCloseable {

	/** Keys that are written once, so that their bytes stay where a fault finds them. */
	static final int OLD_KEYS = 600;

	/** The checks that the page leaves at a day, or at ten minutes. */
	private static final Duration CHECKS = Duration.ofSeconds(10);

	private final List<ProductionMachine> machines = new ArrayList<>();

	private final ScheduledExecutorService supervisor = Executors.newSingleThreadScheduledExecutor();

	/** Sets up the machines, with further arguments for each node. */
	ProductionCluster(String name, String... settings) throws IOException {
		Path shared = SampleCluster.emptyDirectory(name);
		Matcher block = Pattern.compile("(?ms)^```yaml\n(.*?)^```")
			.matcher(Files.readString(Path.of("..", "docs", "operate", "production.md")));
		assertThat(block.find()).isTrue();
		Files.writeString(shared.resolve("application.yml"), block.group(1));
		Files.write(shared.resolve("failing-syncs.c"),
				new ClassPathResource("failing-syncs.c").getContentAsByteArray());
		Shell.run(shared, "gcc -shared -fPIC -o failing-syncs.so failing-syncs.c");
		Authority authority = new Authority(shared.resolve("authority"));
		List<String> arguments = new ArrayList<>(List.of(settings));
		arguments.addAll(List.of("--omnipaxos.storage.scrub-interval=" + CHECKS,
				"--omnipaxos.projections.compare-interval=" + CHECKS, "--omnipaxos.backup.interval=2m"));
		// The port is that of the page, so concurrent runs need other addresses.
		int network = FreePorts.take();
		StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
		for (int pid = 1; pid <= 3; pid++) {
			String address = "127.%s.%s.%s".formatted(network >> 8, network & 0xff, pid);
			hosts.append("%s kv-%s\n".formatted(address, pid));
			this.machines.add(new ProductionMachine("kv-" + pid, address, shared, authority, arguments));
		}
		Files.writeString(shared.resolve("hosts"), hosts);
	}

	static String oldKey(int number) {
		return String.format(Locale.ROOT, "old-%04d-x", number);
	}

	/** Starts the nodes, and writes the old keys. */
	@SuppressWarnings("FutureReturnValueIgnored")
	void start(Duration patience) {
		this.supervisor.scheduleWithFixedDelay(() -> this.machines.forEach(ProductionMachine::supervise), 0, 2,
				TimeUnit.SECONDS);
		awaitWell(patience);
		KvClient client = this.machines.get(0).client();
		IntStream.range(0, OLD_KEYS)
			.forEach((number) -> await().atMost(patience)
				.pollDelay(Duration.ZERO)
				.ignoreExceptions()
				.until(() -> client.put(oldKey(number), number).isOk()));
	}

	List<ProductionMachine> machines() {
		return this.machines;
	}

	/** Waits until no node has a complaint, if only for a moment. */
	void awaitWell(Duration patience) {
		await().atMost(patience)
			.pollInterval(Duration.ofMillis(500))
			.untilAsserted(() -> assertThat(complaints()).isEmpty());
	}

	private List<String> complaints() {
		return this.machines.stream().flatMap((machine) -> machine.complaint().stream()).toList();
	}

	/**
	 * Waits for three healthy voters that have stayed so through a scrub and a later
	 * comparison of their tables.
	 * @return since when they are healthy, as {@link System#nanoTime()} counts
	 */
	long awaitFullHealth(Duration patience) {
		AtomicLong since = new AtomicLong(System.nanoTime());
		await().atMost(patience).pollInterval(Duration.ofMillis(500)).untilAsserted(() -> {
			List<String> complaints = complaints();
			if (!complaints.isEmpty()) {
				since.set(System.nanoTime());
			}
			assertThat(complaints).isEmpty();
			Duration afterScrub = Duration.ofNanos(System.nanoTime() - since.get()).minus(CHECKS).minusSeconds(5);
			assertThat(afterScrub).isGreaterThan(CHECKS);
			assertThat(this.machines).allMatch((machine) -> machine.isCheckedWithin(afterScrub), "was checked since");
		});
		return since.get();
	}

	/** Returns how often all nodes together have logged a text. */
	long count(String text) {
		return this.machines.stream()
			.flatMap((machine) -> machine.node().output().lines())
			.filter((line) -> line.contains(text))
			.count();
	}

	@Override
	public void close() throws IOException {
		this.supervisor.shutdownNow();
		await().until(this.supervisor::isTerminated);
		for (ProductionMachine machine : this.machines) {
			machine.close();
		}
	}

}
