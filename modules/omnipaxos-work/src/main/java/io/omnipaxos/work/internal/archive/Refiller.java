package io.omnipaxos.work.internal.archive;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.internal.base.Portions;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.ArchiveCommand.Admit;
import io.omnipaxos.work.internal.state.ArchiveCommand.OpenBacklog;
import io.omnipaxos.work.internal.state.Backlog;
import io.omnipaxos.work.internal.state.KeyLimits;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.Line.Kind;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings works back from the database when their timers or their turns come, as fast as
 * their {@link Lines} move. Its methods block, and are for one thread.
 */
final class Refiller {

	private static final Logger logger = LoggerFactory.getLogger(Refiller.class);

	/** Many keys may need more works at the same time, so each gets few. */
	private static final int FOR_A_KEY = KeyLimits.LONG_QUEUE / 2;

	/** A key that has asked for works will probably ask for more within this time. */
	private static final Duration WANTED_AGAIN = Duration.ofSeconds(2);

	private final Replicated<WorkTable> table;

	private final Setup setup;

	private final Lookups lookups;

	/** The searches for rows that are due, by the names of the lines. */
	private final Map<String, Search> searches = new HashMap<>();

	/** The first places of the rows that were evicted since the last search. */
	private final Map<String, Long> added = new ConcurrentHashMap<>();

	private final RareWarning warning = new RareWarning();

	private long wantedUntil = System.nanoTime();

	Refiller(Replicated<WorkTable> table, Setup setup, Lookups lookups) {
		this.lookups = lookups;
		this.table = table;
		this.setup = setup;
	}

	/** Notes a row that a search may have passed already. For any thread. */
	void evicted(Line line, long place) {
		if (line.kind() != Kind.BACKLOG) {
			this.added.merge(line.name(), place, Math::min);
		}
	}

	/** Does it once for each line, and returns whether there may soon be more to do. */
	boolean run(Shares shares) {
		long now = this.setup.clock.millis();
		Room room = Room.of(this.table.log());
		Plan plan = this.table.readLocal((works) -> plan(works, shares, now, room)).join().orElse(null);
		if (plan == null) {
			return false;
		}
		boolean busy = loadWanted(plan.wanted(), shares);
		for (String method : plan.resting()) {
			busy |= loadDue(new Line(Kind.UNDO, method), plan.lines(), shares, now);
			busy |= loadDue(new Line(Kind.RESTING, method), plan.lines(), shares, now);
		}
		for (String method : plan.lines().methods()) {
			List<String> backlogs = plan.backlogs().getOrDefault(method, List.of());
			long bytes = plan.lines().roomForBacklog(method);
			if (bytes <= 0 && plan.large() && !backlogs.contains(method)) {
				this.table.submit(new OpenBacklog(method)).join();
				busy = true;
			}
			if (!backlogs.isEmpty() && plan.lines().isHeldBack(method) && this.warning.isDue()) {
				logger.warn("The backlog of {} waits in the database, because its workflows in progress fill the heap."
						+ " It continues when some of those end. {}", method, room.describe());
			}
		}
		for (Map.Entry<String, List<String>> method : plan.backlogs().entrySet()) {
			long bytes = plan.braked() ? 0 : plan.lines().roomForBacklog(method.getKey());
			for (String backlog : method.getValue()) {
				busy |= (bytes > 0) ? admit(backlog, bytes / method.getValue().size())
						: plan.lines().isMoving(method.getKey());
			}
		}
		return busy;
	}

	private Optional<Plan> plan(WorkTable works, Shares shares, long now, Room room) {
		Archive archive = works.archive;
		boolean large = shares.mayBeExceeded(works);
		if (archive == null || (!large && archive.resting.isEmpty() && archive.backlogs.isEmpty())) {
			return Optional.empty();
		}
		Brake brake = this.lookups.brake;
		boolean braked = brake.mayHold() && brake.holds(works);
		return Optional.of(new Plan(new Lines(works, shares, now, (int) (100 * room.used() / room.limit())), large,
				braked, braked ? List.of() : archive.wanted().stream().limit(WorkflowTable.IDS_AT_ONCE).toList(),
				List.copyOf(archive.resting.keySet()),
				archive.backlogs.keySet()
					.stream()
					.filter((name) -> needsMore(works, name))
					.collect(Collectors.groupingBy(Backlog::methodOf))));
	}

	private static boolean needsMore(WorkTable works, String backlog) {
		String key = Backlog.keyOf(backlog);
		return key == null || !works.keyLimits.hasLongQueue(Backlog.methodOf(backlog), key);
	}

	private boolean loadWanted(List<String> ids, Shares shares) {
		if (ids.isEmpty()) {
			return System.nanoTime() - this.wantedUntil < 0;
		}
		this.wantedUntil = System.nanoTime() + WANTED_AGAIN.toNanos();
		long seen = evictions();
		List<Head> heads = this.lookups.quick.call((rows) -> rows.heads(ids)).join();
		Map<String, Head> byId = heads.stream().collect(Collectors.toMap(Head::id, (head) -> head));
		List<String> lost = ids.stream().filter((id) -> !byId.containsKey(id)).toList();
		if (!lost.isEmpty() && this.lookups.bring(seen, List.of(), lost).join()) {
			logger.error("{} workflows are lost, because their rows in {} were deleted", lost.size(),
					WorkflowTable.NAME);
		}
		load(seen, first(ids.stream().filter(byId::containsKey).map(byId::get).toList(), shares.budget() / 4));
		return true;
	}

	/** The rows of works that have returned stay, so a search continues behind them. */
	private boolean loadDue(Line line, Lines lines, Shares shares, long now) {
		String name = line.name();
		long lookahead = shares.lookahead().toMillis();
		Search search = this.searches.getOrDefault(name, Search.at(now));
		Long earliest = this.added.remove(name);
		search = (earliest != null && earliest <= now + lookahead) ? search.including(earliest, now) : search;
		this.searches.put(name, search);
		if (now < search.time() && search.time() - now <= lookahead / 3) {
			return false;
		}
		if (lines.roomAt(line, search.place()) <= 0) {
			return lines.isMoving(line.owner());
		}
		long seen = evictions();
		List<Head> found = line(name, search.place(), search.id(), now + lookahead, WorkflowTable.IDS_AT_ONCE);
		int fitting = fitting(found, line, lines);
		if (!load(seen, found.subList(0, fitting))) {
			return true;
		}
		boolean more = fitting < found.size() || found.size() == WorkflowTable.IDS_AT_ONCE;
		this.searches.put(name, more ? Search.after(found, fitting, now) : Search.at(now + lookahead / 3));
		return more;
	}

	/** Returns how many of the first rows may enter, or are in the heap already. */
	private int fitting(List<Head> heads, Line line, Lines lines) {
		Set<Head> missing = Set.copyOf(missing(heads));
		Map<Long, Long> rooms = new HashMap<>();
		long taken = 0;
		for (int i = 0; i < heads.size(); i++) {
			Head head = heads.get(i);
			if (missing.contains(head)) {
				if (taken >= rooms.computeIfAbsent(head.place(), (place) -> lines.roomAt(line, place))) {
					return i;
				}
				taken += head.length();
			}
		}
		return heads.size();
	}

	private boolean admit(String backlog, long bytes) {
		int asked = (Backlog.keyOf(backlog) != null) ? FOR_A_KEY : WorkflowTable.IDS_AT_ONCE;
		Optional<Position> read = this.table.read((works) -> Position.of(works, backlog, bytes)).join();
		if (read.isEmpty()) {
			return false;
		}
		Position position = read.get();
		List<Head> found = (position.stored() == 0) ? List.of()
				: line(new Line(Kind.BACKLOG, backlog).name(), position.passed() + 1, "", Long.MAX_VALUE, asked);
		List<Head> taken = first(found, bytes);
		boolean more = taken.size() < found.size() || found.size() == asked;
		if (load(position.seen(), taken)) {
			long until = more ? taken.get(taken.size() - 1).place() : Admit.ALL;
			int most = Math.min(asked, Math.max(taken.size(), position.fitting()));
			int lost = this.table.submit(new Admit(backlog, position.seen(), until, most)).join();
			if (lost > 0) {
				logger.error("{} queued workflows of {} are lost, because their rows in {} were deleted", lost,
						Backlog.methodOf(backlog), WorkflowTable.NAME);
			}
		}
		return true;
	}

	private long evictions() {
		return this.table.readLocal((works) -> (works.archive != null) ? works.archive.evictions() : 0).join();
	}

	private List<Head> line(String line, long place, String id, long until, int most) {
		return this.lookups.quick.call((rows) -> rows.line(line, place, id, until, most)).join();
	}

	private static List<Head> first(List<Head> heads, long bytes) {
		return heads.isEmpty() ? heads : Portions.of(heads, Head::length, bytes).get(0);
	}

	private List<Head> missing(List<Head> heads) {
		return this.table.readLocal((works) -> heads.stream().filter((head) -> works.isInDatabase(head.id())).toList())
			.join();
	}

	/** Returns whether all of them are in the heap now, or have ended. */
	private boolean load(long seen, List<Head> heads) {
		return Portions.of(missing(heads), Head::length, 4 * Portions.BYTES)
			.stream()
			.allMatch((part) -> this.lookups.quick.call((rows) -> rows.rows(part.stream().map(Head::id).toList()))
				.thenCompose((rows) -> this.lookups.bring(seen, rows, List.of()))
				.join());
	}

	/** When the search of a line continues, and after which row. */
	private record Search(long time, long place, String id) {

		static Search at(long time) {
			return new Search(time, Long.MIN_VALUE, "");
		}

		/** Has the place of the next row if that is known, which may save a query. */
		static Search after(List<Head> heads, int passed, long now) {
			long place = heads.get(Math.min(passed, heads.size() - 1)).place();
			boolean within = passed > 0 && heads.get(passed - 1).place() == place;
			return new Search(now, place, within ? heads.get(passed - 1).id() : "");
		}

		Search including(long earliest, long now) {
			return (earliest <= this.place) ? new Search(now, earliest, "") : new Search(now, this.place, this.id);
		}

	}

	/**
	 * How far a backlog had come at a count of evictions.
	 *
	 * @param fitting how many of its first works in the heap may follow, at least one
	 */
	private record Position(long seen, long passed, int stored, int fitting) {

		static Optional<Position> of(WorkTable works, String name, long bytes) {
			Archive archive = works.archive;
			Backlog backlog = (archive != null) ? archive.backlogs.get(name) : null;
			if (archive == null || backlog == null) {
				return Optional.empty();
			}
			List<List<String>> portions = Portions.of(
					backlog.present.values().stream().limit(WorkflowTable.IDS_AT_ONCE).toList(),
					(id) -> works.work(id).bytes, bytes);
			return Optional.of(new Position(archive.evictions(), backlog.passed, backlog.stored,
					portions.isEmpty() ? 1 : portions.get(0).size()));
		}

	}

	/**
	 * What the state says.
	 *
	 * @param large whether the works in progress take enough to need a backlog
	 * @param braked whether new work has to wait for the writer
	 * @param resting the methods that have rows outside of backlogs
	 * @param backlogs by their methods: that of the method, and of the keys that need
	 * more
	 */
	private record Plan(Lines lines, boolean large, boolean braked, List<String> wanted, List<String> resting,
			Map<String, List<String>> backlogs) {
	}

}
