package io.omnipaxos.benchmarks.state;

import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;

/**
 * Measures the processor time of a command on three nodes in this process, and of an
 * entry with the same content, and the memory that they allocate. Both depend less on
 * other processes than elapsed time.
 */
public final class CommandBenchmark {

	private static final int OUTSTANDING = 1024;

	private static final int PRODUCTS = 1000;

	private static final int ROUNDS = 5;

	private static final EntryType<Sale> ENTRIES = EntryType.of(Sale.class).named("entries");

	private static final StateType<Sales> COMMANDS = StateType.of(Sales.class, Sale.class).named("commands");

	/** Snapshots of this state contain a hundred thousand request ids. */
	private static final StateType<Sales> REQUESTS = COMMANDS.named("requests");

	private CommandBenchmark() {
	}

	/**
	 * Prints a row for entries, commands, and commands with request ids.
	 * @param args seconds for each measurement in each of five rounds; the default is 10
	 */
	public static void main(String[] args) throws InterruptedException {
		int seconds = (args.length > 0) ? Integer.parseInt(args[0]) : 10;
		LocalNetwork network = new LocalNetwork();
		List<OmniPaxosNode> nodes = LongStream.of(1, 2, 3).mapToObj((pid) -> node(new NodeId(pid), network)).toList();
		List<Replicated<Sales>> states = nodes.stream().map(COMMANDS::on).toList();
		List<Replicated<Sales>> others = nodes.stream().map(REQUESTS::on).toList();
		nodes.forEach(OmniPaxosNode::start);
		ReplicatedLog<Sale> log = nodes.get(0).log(ENTRIES);
		Replicated<Sales> state = states.get(0);
		log.append(Sale.number(0)).join();
		Replicated<Sales> requests = others.get(0);
		state.submit(Sale.number(0)).join();
		requests.submit(Sale.number(0)).join();

		Map<String, LongFunction<CompletableFuture<?>>> ways = new LinkedHashMap<>();
		ways.put("entries", (number) -> log.append(Sale.number(number)));
		ways.put("commands", (number) -> state.submit(Sale.number(number)));
		ways.put("commands with a request id",
				(number) -> requests.submit("order-with-number-" + number, Sale.number(number)));
		Map<String, Cost> least = new LinkedHashMap<>();
		for (int round = 0; round < ROUNDS; round++) {
			for (Map.Entry<String, LongFunction<CompletableFuture<?>>> way : ways.entrySet()) {
				least.merge(way.getKey(), measure(way.getValue(), seconds), Cost::least);
				// Trims the log, which only the leader can do. Otherwise, all entries
				// would
				// stay in memory.
				nodes.forEach((node) -> node.log(ENTRIES).trim().exceptionally((refusal) -> null).join());
			}
		}
		System.out.println("| 1024 outstanding, all three nodes | CPU us each | bytes allocated |");
		System.out.println("|---|--:|--:|");
		least.forEach((name, cost) -> System.out.printf(Locale.ROOT, "| %s | %.1f | %.0f |%n", name, cost.micros(),
				cost.bytes()));
		nodes.forEach(OmniPaxosNode::close);
	}

	private static OmniPaxosNode node(NodeId pid, LocalNetwork network) {
		return OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), ServerConfig.of(pid)))
			.storage(new MemoryStorageFactory("node-" + pid, 0))
			.transport(network.transport())
			.log(ENTRIES)
			.log(COMMANDS.log())
			.log(REQUESTS.log())
			.build();
	}

	private static Cost measure(LongFunction<CompletableFuture<?>> way, int seconds) throws InterruptedException {
		Semaphore free = new Semaphore(OUTSTANDING);
		long before = processorNanos();
		long allocatedBefore = allocatedBytes();
		long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
		long count = 0;
		while (System.nanoTime() < end) {
			free.acquire();
			way.apply(before + count).whenComplete((answer, failure) -> free.release());
			count++;
		}
		free.acquire(OUTSTANDING);
		return new Cost((processorNanos() - before) / 1e3 / count,
				(double) (allocatedBytes() - allocatedBefore) / count);
	}

	private static long allocatedBytes() {
		ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
		return Arrays.stream(threads.getThreadAllocatedBytes(threads.getAllThreadIds()))
			.filter((bytes) -> bytes > 0)
			.sum();
	}

	private static long processorNanos() {
		return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
	}

	/**
	 * What one of them takes.
	 *
	 * @param micros processor time in microseconds
	 * @param bytes memory that threads allocate
	 */
	private record Cost(double micros, double bytes) {

		Cost least(Cost other) {
			return new Cost(Math.min(this.micros, other.micros), Math.min(this.bytes, other.bytes));
		}

	}

	static class Sales {

		private final Map<String, Integer> sold = new HashMap<>();

	}

	/**
	 * A sale, which returns the total number sold so far.
	 *
	 * @param sku product
	 * @param quantity number of pieces
	 * @param order text that makes the command 128 bytes long as JSON
	 */
	record Sale(String sku, int quantity, String order) implements Command<Sales, Integer> {

		private static final String ORDER = "o".repeat(82);

		static Sale number(long number) {
			return new Sale("sku-" + (PRODUCTS + number % PRODUCTS), 1, ORDER);
		}

		@Override
		public Integer applyTo(Sales sales, Applied at) {
			return sales.sold.merge(this.sku, this.quantity, Integer::sum);
		}

	}

}
