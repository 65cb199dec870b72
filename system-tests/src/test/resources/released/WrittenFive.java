package fifth;

import java.math.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import io.omnipaxos.core.*;
import io.omnipaxos.core.model.*;
import io.omnipaxos.node.*;
import io.omnipaxos.node.lock.*;
import io.omnipaxos.node.state.*;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.work.*;
import io.omnipaxos.work.WorkStatus.State;
import tools.jackson.core.type.TypeReference;

/**
 * Workflows as users of the fifth release wrote them. What it stored then must open.
 * fifth.WrittenFive store DIRECTORY: workflows with numbers of every class, messages, children, limits and a guarded step: once in a snapshot,
 * and once as the commands after it.
 * fifth.WrittenFive open DIRECTORY: all of them continue as they were, and no step that was done runs again.
 */
public class WrittenFive {

	static final List<String> ran = new CopyOnWriteArrayList<>();
	static final Set<String> repaired = ConcurrentHashMap.newKeySet();
	static final List<Object> NUMBERS = List.of(1, 2L, new BigDecimal("3.10"), BigInteger.TEN, 5.5f, (short) 6, 7.5d);
	static final Parcel PARCEL = new Parcel(Set.of("a", "b", "c"), Map.of("grams", 5L, "price", new BigDecimal("9.90")));
	static DurableWork work;

	public record Parcel(Set<String> tags, Map<String, Object> facts) { }
	public record Seat(int row) { }

	public static class Shop {
		@Durable(name = "values")
		public String values(String id, Steps steps) {
			check(steps.added("numbers"), "the guarded step is skipped");
			List<?> numbers = steps.run("numbers", List.class, (key) -> { ran.add(id + " numbers"); return NUMBERS; });
			List<Seat> seats = steps.run("seats", new TypeReference<List<Seat>>() { }, (key) -> { ran.add(id + " seats"); return List.of(new Seat(7)); });
			int first = steps.next("scan", Integer.class);
			steps.await("go", Boolean.class);
			check(numbers.equals(NUMBERS) && seats.equals(List.of(new Seat(7))), "other results: " + numbers + seats);
			check(steps.await("parcel", Parcel.class).equals(PARCEL), "another answer");
			return first + " " + steps.next("scan", Integer.class) + " " + steps.next("scan", Integer.class);
		}

		@Durable(name = "trip")
		public String trip(String id, Steps steps) {
			String hotel = steps.call("hotel", "part", id, String.class);
			steps.onCancel("give back", (key) -> ran.add(hotel + " given back"));
			try {
				return hotel + " " + steps.call("flight", "part", id, String.class);
			}
			catch (StepFailedException ex) {
				check(ex.isCausedBy(UnsupportedOperationException.class), "another cause");
				throw ex;
			}
		}

		@Durable(name = "part", atOnce = 2, perSecond = 100)
		public String part(String trip, Steps steps) {
			String id = steps.id();
			steps.onCancel("undo", (key) -> ran.add(id + " undone"));
			steps.failOn(UnsupportedOperationException.class).run("book", (key) -> {
				if (id.endsWith("flight") && !trip.endsWith("waits") && !repaired.contains(trip)) throw new UnsupportedOperationException("sold out");
				ran.add(id + " booked");
			});
			if (id.endsWith("waits/flight")) steps.await("go", Boolean.class);
			return id;
		}
	}

	static void check(boolean holds, String what) { if (!holds) throw new IllegalStateException(what); }
	static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(60, TimeUnit.SECONDS); }
	static void until(String id, State state, String step) throws Exception {
		for (int i = 0; i < 3000; i++) {
			Optional<WorkStatus> it = get(work.status(id));
			if (it.isPresent() && it.get().state() == state && (step == null || step.equals(it.get().step()))) return;
			Thread.sleep(20);
		}
		throw new IllegalStateException(id + " is " + get(work.status(id)));
	}

	public static void main(String[] args) {
		try { run(args[0].equals("store"), Path.of(args[1])); System.exit(0); } catch (Throwable ex) { ex.printStackTrace(); System.exit(1); }
	}

	static void run(boolean storing, Path dir) throws Exception {
		NodeId id = new NodeId(1);
		OmniPaxosNode node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(id))).clusterName("kept")
				.storage(new FileStorageFactory(dir.resolve("files"), "kept", id)).transport(new LocalNetwork().transport())
				.log(ClusterLocks.log()).log(WorkRunner.log()).build();
		WorkRunner runner = new WorkRunner(node, ClusterLocks.on(node, Duration.ofMinutes(1)));
		runner.add(new Shop());
		work = runner.work();
		node.start();
		runner.start();
		for (String where : List.of("snapshot", "log")) {
			if (storing) store(where + "-"); else open(where + "-");
			if (storing && where.equals("snapshot")) {
				for (Replicated<?> state : Replicated.allOn(node)) get(state.log().snapshot(false));
			}
		}
		get(runner.stop());
		node.stop(Duration.ofSeconds(10));
		System.out.println("workflows with values, messages and children, all as they were");
	}

	static void store(String in) throws Exception {
		get(work.start(in + "values", "values", in + "values"));
		check(get(work.answer(in + "values", "parcel", PARCEL)), "no answer");
		for (int scan = 1; scan <= 2; scan++) check(get(work.send(in + "values", "scan", scan, "scan " + scan)), "no message");
		until(in + "values", State.WAITING, "go");
		for (String trip : List.of("waits", "failed", "retried", "undone")) get(work.start(in + trip, "trip", in + trip));
		until(in + "waits/flight", State.WAITING, "go");
		for (String trip : List.of("failed", "retried", "undone")) until(in + trip, State.FAILED, null);
		// These children are done, but their parents have not got the results.
		for (String trip : List.of("retried", "undone")) {
			repaired.add(in + trip);
			get(work.retry(in + trip + "/flight"));
			until(in + trip + "/flight", State.DONE, null);
		}
	}

	static void open(String in) throws Exception {
		ran.clear();
		until(in + "values", State.WAITING, "go");
		check(get(work.answer(in + "values", "parcel", PARCEL)), "the answer can't be repeated");
		for (int scan = 1; scan <= 3; scan++) check(get(work.send(in + "values", "scan", scan, "scan " + scan)), "no message");
		get(work.answer(in + "values", "go", true));
		check(get(work.result(in + "values", String.class)).equals("1 2 3"), "other messages");
		check(get(work.answer(in + "values", "parcel", PARCEL)), "the answer can't be repeated after the end");
		get(work.answer(in + "waits/flight", "go", true));
		repaired.add(in + "failed");
		for (String trip : List.of("waits", "failed", "retried")) {
			get(work.retry(in + trip));
			check(get(work.result(in + trip, String.class)).equals(in + trip + "/hotel " + in + trip + "/flight"), trip);
		}
		get(work.cancel(in + "undone"));
		until(in + "undone", State.CANCELLED, null);
		check(ran.equals(List.of(in + "failed/flight booked", in + "undone/flight undone", in + "undone/hotel given back")), "these steps ran: " + ran);
	}
}
