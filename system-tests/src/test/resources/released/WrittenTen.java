package tenth;

import java.net.URI;
import java.net.http.*;
import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import io.omnipaxos.autoconfigure.ReplicatedEntry;
import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.UnknownPositionException;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.Projections;
import io.omnipaxos.spring.event.StartOver;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * An application as users of commit 7716d4f0 wrote them. What it stored then must open with every later release. "tenth.WrittenTen write PLACE"
 * and "tenth.WrittenTen open PLACE" use the working directory, and -Dports replaces the three ports.
 * <p>
 * Each place has a log of ballots, and a state of seats with events. Positions of those events are stored next to them: in a snapshot, in the
 * commands after it, and at the end.
 * <ul>
 * <li>"killed" is three nodes on H2 that were killed while their last entries were only in the journals. Their projection names its table, and
 * has risen to version 2. Node 3 was outvoted, and has a copy of its rows from before the rebuild. Each node has a scheduled backup.
 * <li>"backup" is written with "killed". It is the scheduled backup of node 2, which "open" restores. It has to accept the positions from before
 * the backup, and to refuse a later one.
 * <li>"repair" is three nodes on H2 with repair. Node 3 has set a damaged storage aside, and votes again. The storage of node 2 is damaged and
 * marked, so its next start sets it aside. That mark only lasts for ten minutes, so "open" needs a clock that is close to that of "write".
 * <li>"database" is that mode on H2.
 * </ul>
 * "open" changes the data.
 */
@SpringBootApplication
public class WrittenTen {

	static final List<String> PORTS = List.of(System.getProperty("ports", "27084,27085,27086").split(","));

	static final int EARLY = 10, SNAPSHOT = 30, BACKUP = 50, END = 60, MORE = 70;

	static final String BACKUPS = "--omnipaxos.backup.directory=backups --omnipaxos.backup.interval=2s --omnipaxos.backup.keep=1";

	static final String REPAIR = "--omnipaxos.storage.repair=true --omnipaxos.shutdown.exit-on-failure=true";

	static final Properties positions = new Properties();

	@ReplicatedEntry(name = "ballot")
	public record Ballot(long n) { }

	@ReplicatedState(name = "seats", events = Booked.class)
	public static class Seats {
		private final List<Long> taken = new ArrayList<>();
	}

	public record Booked(long seat) { }

	public record Book(long seat) implements Command<Seats, Integer> {
		public Integer applyTo(Seats seats, Applied at) { seats.taken.add(seat); at.publish(new Booked(seat)); return seats.taken.size(); }
	}

	/** Each row says which version has written it. */
	public abstract static class Ballots {
		private final JdbcTemplate jdbc;
		private final int version;
		private volatile boolean startedOver;
		Ballots(JdbcTemplate jdbc, int version) {
			this.jdbc = jdbc;
			this.version = version;
			jdbc.execute("CREATE TABLE IF NOT EXISTS ballot (n BIGINT PRIMARY KEY, label VARCHAR)");
		}
		/** It fails for an entry that arrives twice. */
		@OnEvents
		public void on(Ballot ballot) { jdbc.update("INSERT INTO ballot VALUES (?, ?)", ballot.n(), "version " + version); }
		@StartOver
		public void empty() { startedOver = true; jdbc.update("DELETE FROM ballot"); }
		public boolean hasStartedOver() { return startedOver; }
	}

	@Profile("first")
	@Projection(name = "ballots", tables = "ballot", version = 1)
	public static class First extends Ballots { First(JdbcTemplate jdbc) { super(jdbc, 1); } }

	@Profile("second")
	@Projection(name = "ballots", tables = "ballot", version = 2)
	public static class Second extends Ballots { Second(JdbcTemplate jdbc) { super(jdbc, 2); } }

	@Autowired ReplicatedLog<Ballot> ballots;
	@Autowired Replicated<Seats> seats;
	@Autowired JdbcTemplate jdbc;
	@Autowired Environment settings;
	@Autowired ConfigurableApplicationContext context;

	static void check(boolean holds, String what) { if (!holds) throw new IllegalStateException(what); }
	static void same(Object found, Object expected, String what) { check(Objects.equals(found, expected), what + ": " + found + " instead of " + expected); }
	static <T> T get(CompletableFuture<T> future) throws Exception { return future.get(60, TimeUnit.SECONDS); }
	static void until(Callable<Boolean> holds, String what) throws Exception {
		for (long begun = System.nanoTime(); !holds.call(); Thread.sleep(20)) check(System.nanoTime() - begun < 60e9, what);
	}
	static List<Long> numbers(long from, long to) { return LongStream.range(from, to).boxed().toList(); }
	static List<String> files(String directory, String pattern) throws Exception {
		try (Stream<Path> all = Files.list(Path.of(directory))) {
			return all.map((file) -> file.getFileName().toString()).filter((name) -> name.matches(pattern)).sorted().toList();
		}
	}

	public static void main(String[] args) {
		try {
			if (Files.exists(Path.of("positions"))) positions.load(Files.newBufferedReader(Path.of("positions")));
			switch (args[0] + " " + args[1]) {
				case "write killed" -> writeKilled();
				case "write repair" -> writeRepair();
				case "write database" -> writeDatabase();
				case "open killed" -> openKilled();
				case "open backup" -> openBackup();
				case "open repair" -> openRepair();
				case "open database" -> openDatabase();
				default -> check(false, "write or open, and which place?");
			}
			System.out.println(args[1] + ": entries, events and positions, " + (args[0].equals("write") ? "written" : "all as they were"));
			// No hook closes the journals.
			Runtime.getRuntime().halt(0);
		}
		catch (Throwable ex) { ex.printStackTrace(); Runtime.getRuntime().halt(1); }
	}

	static String url(String place, int pid) { return "jdbc:h2:file:./" + place + "/node-" + pid + ";DB_CLOSE_ON_EXIT=FALSE;TRACE_LEVEL_FILE=0"; }

	static WrittenTen start(String place, int pid, String profile, String more) {
		return SpringApplication.run(WrittenTen.class, ("--spring.application.name=kept --server.address=127.0.0.1 --server.port=" + PORTS.get(pid - 1)
				+ " --spring.main.banner-mode=off --logging.level.root=error --server.shutdown=immediate --spring.profiles.active=" + profile
				+ " --spring.datasource.url=" + url(place, pid) + (place.equals("database") ? ";WRITE_DELAY=0" : "")
				+ " --management.endpoints.web.exposure.include=omnipaxos,health --management.endpoint.omnipaxos.access=unrestricted"
				+ " --management.endpoint.health.show-details=always " + more).split(" +")).getBean(WrittenTen.class);
	}

	static WrittenTen node(String place, int pid, String profile, String more) {
		String members = place.equals("restored") ? "1" : "1,2,3"
				+ IntStream.range(0, 3).mapToObj((i) -> " --omnipaxos.peers." + (i + 1) + "=http://127.0.0.1:" + PORTS.get(i)).collect(Collectors.joining());
		return start(place, pid, profile, "--omnipaxos.cluster.name=kept --omnipaxos.server.pid=" + pid + " --omnipaxos.cluster.nodes=" + members
				+ " --omnipaxos.storage.type=jdbc --omnipaxos.storage.jdbc.journal=true --omnipaxos.storage.jdbc.defer-projections=true " + more);
	}

	static List<WrittenTen> three(String place, String profile, String more) throws Exception {
		List<WrittenTen> nodes = IntStream.rangeClosed(1, 3).mapToObj((pid) -> node(place, pid, profile, more)).collect(Collectors.toList());
		for (WrittenTen node : nodes) node.awaitHealth();
		return nodes;
	}

	static WrittenTen database() throws Exception {
		WrittenTen instance = start("database", 1, "none", "--omnipaxos.cluster.discovery=database --omnipaxos.storage.jdbc.initialize-schema=always");
		instance.awaitHealth();
		return instance;
	}

	static void stop(List<WrittenTen> nodes) { nodes.forEach((node) -> node.context.close()); }

	HttpResponse<String> ask(String path, String body) throws Exception {
		var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + settings.getProperty("server.port") + "/actuator/" + path));
		if (body != null) request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
		return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
	}

	String health() throws Exception { return ask("health/omniPaxos", null).body(); }
	int operate(String operation) throws Exception { return ask("omnipaxos/ballot", "{\"operation\": \"" + operation + "\"}").statusCode(); }

	void awaitHealth() throws Exception {
		until(() -> ask("health/omniPaxos", null).statusCode() == 200 && !health().contains("vote-lost"), "a node is not healthy");
	}

	void add(long from, long to) throws Exception {
		get(ballots.appendAll(numbers(from, to).stream().map(Ballot::new).toList()));
		for (long seat = from; seat < to; seat++) same(get(seats.submit(new Book(seat))), (int) seat + 1, "booked seats");
	}

	/** Returns the events after a position, by their own positions. It ends at the event that it is told to expect last. */
	Map<String, Long> events(String position, long last) throws Exception {
		Map<String, Long> seen = Collections.synchronizedMap(new LinkedHashMap<>());
		try (Subscription watch = seats.watchEvents(Booked.class, position, (event, after) -> seen.put(after, ((LogEntry.Decided<Booked>) event).value().seat()))) {
			until(() -> seen.containsValue(last) || watch.failure().isPresent(), "events are missing after '" + position + "'");
			check(watch.failure().isEmpty(), "'" + position + "' is refused: " + watch.failure());
		}
		return seen;
	}

	/** Stores the position before a seat, as a watcher has received it. */
	void storeWatched(String place, int next) throws Exception { store(place, next, List.copyOf(events("", next - 1).keySet()).get(next - 1)); }

	/** Stores the position before a seat that is not booked yet. */
	void storeEnd(String place, int next) throws Exception { store(place, next, get(seats.eventPosition(Booked.class, get(seats.log().readBarrier())))); }

	static void store(String place, int next, String position) throws Exception {
		positions.put(place + "." + next, position);
		Files.write(Path.of("positions"), positions.entrySet().stream().map(Object::toString).sorted().toList());
	}

	static String stored(String place, int next) { return Objects.requireNonNull(positions.getProperty(place + "." + next)); }

	void fill(String place) throws Exception {
		add(0, SNAPSHOT);
		storeWatched(place, EARLY);
		storeEnd(place, SNAPSHOT);
		get(seats.log().snapshot(false));
		add(SNAPSHOT, BACKUP);
		storeWatched(place, SNAPSHOT + EARLY);
		storeEnd(place, BACKUP);
	}

	void has(long end) throws Exception {
		same(get(seats.read((all) -> List.copyOf(all.taken))), numbers(0, end), "seats");
		List<Long> seen = new CopyOnWriteArrayList<>();
		try (Subscription watch = ballots.watch("", (entry, after) -> seen.add(((LogEntry.Decided<Ballot>) entry).value().n()))) {
			until(() -> seen.size() >= end || watch.failure().isPresent(), "ballots are missing");
		}
		same(seen, numbers(0, end), "ballots");
	}

	void hasRows(long end, int version) {
		context.getBean(Projections.class).catchUp("ballots", Duration.ofSeconds(60));
		same(jdbc.queryForList("SELECT n FROM ballot WHERE label = ? ORDER BY n", Long.class, "version " + version), numbers(0, end), "rows");
		same(jdbc.queryForObject("SELECT COUNT(*) FROM ballot", Long.class), end, "number of rows");
	}

	boolean hasStartedOver() { return context.getBean(Ballots.class).hasStartedOver(); }

	List<String> copies() {
		return jdbc.queryForList("SELECT table_name FROM information_schema.tables WHERE LOWER(table_name) LIKE 'omnipaxos_aside_%'", String.class);
	}

	/** The seats up to MORE have to be booked. */
	void resumes(String place, int last) throws Exception {
		same(List.copyOf(events("", MORE - 1).values()), numbers(0, MORE), "all events");
		for (int next : List.of(EARLY, SNAPSHOT, SNAPSHOT + EARLY, BACKUP, END)) {
			if (next <= last) same(List.copyOf(events(stored(place, next), MORE - 1).values()), numbers(next, MORE), "events from " + next);
		}
	}

	void refuses(String position) throws Exception {
		List<Object> seen = new CopyOnWriteArrayList<>();
		try (Subscription watch = seats.watchEvents(Booked.class, position, (event, after) -> seen.add(event))) {
			until(() -> watch.failure().isPresent() || !seen.isEmpty(), "the foreign " + position + " is not refused");
			check(watch.failure().orElse(null) instanceof UnknownPositionException && seen.isEmpty(), "the foreign " + position + " is accepted");
		}
	}

	static List<String> backupsOf(int pid) throws Exception { return files("backups", "kept-n" + pid + "-.*\\.backup"); }

	/** Spoils a row of a node, which the others then outvote, and rebuilds its table. */
	void spoilAndRebuild(long n, long end) throws Exception {
		jdbc.update("UPDATE ballot SET label = 'spoilt' WHERE n = ?", n);
		until(() -> operate("compare") > 0 && health().contains("tables-diverged"), "the node is not outvoted");
		same(operate("rebuild"), 200, "rebuild");
		awaitHealth();
		hasRows(end, 2);
	}

	void hasCopy(String table, long spoilt, long end) {
		same(jdbc.queryForList("SELECT n FROM \"" + table + "\" ORDER BY n", Long.class), numbers(0, end), "rows of the copy");
		same(jdbc.queryForList("SELECT n FROM \"" + table + "\" WHERE label = 'spoilt'", Long.class), List.of(spoilt), "spoilt rows of the copy");
	}

	static void writeKilled() throws Exception {
		List<WrittenTen> nodes = three("killed", "first", "");
		nodes.get(0).fill("killed");
		for (WrittenTen node : nodes) node.hasRows(BACKUP, 1);
		stop(nodes);

		nodes = three("killed", "second", BACKUPS);
		for (WrittenTen node : nodes) node.hasRows(BACKUP, 2);
		nodes.get(2).spoilAndRebuild(7, BACKUP);
		until(() -> Files.exists(Path.of("backups")) && backupsOf(1).size() == 1 && backupsOf(2).size() == 1 && backupsOf(3).size() == 1, "backups are missing");
		stop(nodes);

		nodes = three("killed", "second", "");
		nodes.get(0).add(BACKUP, END - 4);
		// The first write after a pause goes to the tables, and those of the next second only to the journal.
		Thread.sleep(3000);
		// On a busy machine, that second may be over before the kill. Check that the tables of a copy lack the last entries.
		nodes.get(0).add(END - 4, END - 2);
		nodes.get(0).add(END - 2, END);
		nodes.get(0).storeEnd("killed", END);
		for (WrittenTen node : nodes) node.hasRows(END, 2);
	}

	static void openKilled() throws Exception {
		List<String> backups = files("backups", ".*");
		List<WrittenTen> nodes = three("killed", "second", BACKUPS);
		for (WrittenTen node : nodes) {
			node.has(END);
			node.hasRows(END, 2);
			check(!node.hasStartedOver(), "the version of the table is forgotten");
		}
		WrittenTen third = nodes.get(2);
		same(nodes.stream().map((node) -> node.copies().size()).toList(), List.of(0, 0, 1), "copies of rows");
		String copy = third.copies().get(0);
		nodes.get(1).add(END, MORE);
		for (WrittenTen node : nodes) {
			node.hasRows(MORE, 2);
			node.resumes("killed", END);
			node.refuses(stored("repair", EARLY));
		}
		third.spoilAndRebuild(8, MORE);
		third.hasCopy(copy, 7, BACKUP);
		same(third.copies().size(), 2, "copies after another rebuild");
		until(() -> Collections.disjoint(files("backups", ".*"), backups), "the schedule does not replace its earlier backups");
		for (int pid = 1; pid <= 3; pid++) check(!backupsOf(pid).isEmpty(), "node " + pid + " has no backup");
	}

	static void openBackup() throws Exception {
		check(new ProcessBuilder(System.getProperty("java.home") + "/bin/java", "-Xmx256m", "-cp", System.getProperty("java.class.path"),
				"io.omnipaxos.storage.tool.StorageTool", "restore", "backups/" + backupsOf(2).get(0), url("restored", 1)).inheritIO().start().waitFor() == 0,
				"the backup is refused");
		WrittenTen node = node("restored", 1, "second", "");
		node.awaitHealth();
		node.has(BACKUP);
		node.add(BACKUP, MORE);
		node.hasRows(MORE, 2);
		node.resumes("killed", BACKUP);
		node.refuses(stored("killed", END));
	}

	static Path file(int pid) { return Path.of("repair/node-" + pid + ".mv.db"); }
	static boolean isRepairable(int pid) { return Files.exists(Path.of("repair/node-" + pid + ".repairable")); }
	static List<String> setAside(int pid) throws Exception { return files("repair", "node-" + pid + "\\.aside-\\w+"); }

	/** Erases both headers of a stopped node's file. The start that fails then marks the storage. */
	static void damage(int pid) throws Exception {
		Files.write(file(pid), new byte[8192], StandardOpenOption.WRITE);
		try { node("repair", pid, "second", REPAIR + " --logging.level.org.springframework=off --logging.level.com.zaxxer=off"); }
		catch (RuntimeException expected) { return; }
		check(false, "a damaged storage opens");
	}

	static void writeRepair() throws Exception {
		List<WrittenTen> nodes = three("repair", "second", REPAIR);
		nodes.get(0).fill("repair");
		until(() -> isRepairable(1) && isRepairable(2) && isRepairable(3), "a storage is not repairable");
		nodes.remove(2).context.close();
		damage(3);
		nodes.add(node("repair", 3, "second", REPAIR));
		until(() -> setAside(3).size() == 1 && isRepairable(3), "node 3 is not repaired");
		for (WrittenTen node : nodes) node.awaitHealth();
		nodes.get(2).add(BACKUP, END);
		nodes.get(2).storeEnd("repair", END);
		for (WrittenTen node : nodes) node.hasRows(END, 2);
		stop(nodes);
		damage(2);
		same(files("repair", "node-2\\.aside-\\w+\\.new").size(), 1, "marks of node 2");
	}

	static void openRepair() throws Exception {
		byte[] damaged = Files.readAllBytes(file(2));
		List<String> earlier = setAside(3);
		// These two only have a majority if node 3 still has the vote that its repair gave back.
		List<WrittenTen> nodes = new ArrayList<>(List.of(node("repair", 1, "second", REPAIR), node("repair", 3, "second", REPAIR)));
		for (WrittenTen node : nodes) node.awaitHealth();
		for (WrittenTen node : nodes) node.has(END);
		nodes.add(node("repair", 2, "second", REPAIR));
		until(() -> setAside(2).size() == 1 && isRepairable(2), "node 2 is not repaired");
		check(Arrays.equals(Files.readAllBytes(Path.of("repair", setAside(2).get(0), "node-2.mv.db")), damaged), "the damaged file is not kept");
		same(setAside(3), earlier, "storages that node 3 has set aside");
		for (WrittenTen node : nodes) node.awaitHealth();
		// The two that were repaired are a majority too.
		nodes.remove(0).context.close();
		for (WrittenTen node : nodes) until(() -> node.seats.read((all) -> true).exceptionally((noLeader) -> false).get(), "the repaired nodes have no leader");
		nodes.get(1).add(END, MORE);
		for (WrittenTen node : nodes) {
			node.has(MORE);
			node.hasRows(MORE, 2);
			node.resumes("repair", END);
		}
	}

	static void writeDatabase() throws Exception {
		WrittenTen instance = database();
		instance.fill("database");
		instance.add(BACKUP, END);
		instance.storeEnd("database", END);
		instance.context.close();
	}

	static void openDatabase() throws Exception {
		WrittenTen instance = database();
		instance.has(END);
		instance.add(END, MORE);
		instance.resumes("database", END);
		instance.refuses(stored("killed", EARLY));
	}
}
