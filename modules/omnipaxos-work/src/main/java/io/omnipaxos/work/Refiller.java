package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.support.internal.shared.WorkflowRow.Head;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import io.omnipaxos.work.ArchiveCommand.Admit;
import io.omnipaxos.work.ArchiveCommand.Load;
import io.omnipaxos.work.ArchiveCommand.OpenBacklog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings works back from the database when their timers or their turns come, as fast as
 * their methods get through them. Its methods block, and are for one thread.
 */
final class Refiller {

	private static final Logger logger = LoggerFactory.getLogger(Refiller.class);

	/** Many keys may need more works at the same time, so each gets few. */
	private static final int FOR_A_KEY = KeyLimits.LONG_QUEUE / 2;

	private final Replicated<WorkTable> table;

	private final Setup setup;

	/** The searches for timers, by the names of the methods. */
	private final Map<String, Search> searches = new HashMap<>();

	private final RareWarning warning = new RareWarning();

	Refiller(Replicated<WorkTable> table, Setup setup) {
		this.table = table;
		this.setup = setup;
	}

	/** Does it once for each method, and returns whether there may soon be more to do. */
	boolean run(Shares shares) {
		long now = this.setup.clock.millis();
		Room room = Room.of(this.table.log());
		int level = (int) (100 * room.used() / room.limit());
		Plan plan = this.table.readLocal((works) -> Plan.of(works, shares, now)).join();
		this.searches.keySet().retainAll(plan.resting());
		boolean busy = false;
		for (String method : plan.resting()) {
			busy |= loadDue(method, plan.load(method).roomForTimers(shares, level), shares, now);
		}
		for (String backlog : plan.backlogs()) {
			String method = Backlog.methodOf(backlog);
			int most = plan.load(method).roomFor(backlog, shares, level);
			busy |= most > 0 && admit(backlog, most, shares);
			if (plan.load(method).isHeldBack(shares, level) && this.warning.isDue()) {
				logger
					.warn("The backlog of {} waits in the database, because its workflows that wait or have failed fill"
							+ " the heap. It continues when some of those end. {}", method, room.describe());
			}
		}
		for (String method : plan.loads().keySet()) {
			if (plan.large() && !plan.backlogs().contains(method)
					&& plan.load(method).roomForStarts(shares, level) == 0) {
				this.table.submit(new OpenBacklog(method)).join();
				busy = true;
			}
		}
		return busy;
	}

	/** The rows of works that have returned stay, so a search continues behind them. */
	private boolean loadDue(String method, int most, Shares shares, long now) {
		Search search = this.searches.getOrDefault(method, Search.at(Long.MIN_VALUE));
		long pause = shares.lookahead().toMillis() / 3;
		if (most == 0 || (now < search.time() && search.time() - now <= pause)) {
			return false;
		}
		int asked = Math.min(most, WorkflowTable.IDS_AT_ONCE);
		long seen = evictions();
		List<Head> found = line(StoredWork.restingLine(method), search.place(), search.id(),
				now + shares.lookahead().toMillis(), asked);
		List<Head> taken = first(found, shares);
		if (!load(seen, taken)) {
			return true;
		}
		boolean more = taken.size() < found.size() || found.size() == asked;
		Head last = more ? taken.get(taken.size() - 1) : null;
		this.searches.put(method, (last != null) ? new Search(now, last.place(), last.id()) : Search.at(now + pause));
		return more;
	}

	private boolean admit(String backlog, int most, Shares shares) {
		Optional<Position> read = this.table.read((works) -> Position.of(works, backlog)).join();
		if (read.isEmpty()) {
			return false;
		}
		Position position = read.get();
		int asked = Math.min(most, (Backlog.keyOf(backlog) != null) ? FOR_A_KEY : WorkflowTable.IDS_AT_ONCE);
		List<Head> found = (position.stored() == 0) ? List.of()
				: line(StoredWork.backlogLine(backlog), position.passed() + 1, "", Long.MAX_VALUE, asked);
		List<Head> taken = first(found, shares);
		boolean more = taken.size() < found.size() || found.size() == asked;
		if (load(position.seen(), taken)) {
			long until = more ? taken.get(taken.size() - 1).place() : Admit.ALL;
			int lost = this.table.submit(new Admit(backlog, position.seen(), until, asked)).join();
			if (lost > 0) {
				logger.error("{} queued workflows of {} are lost, because their rows in {} were deleted", lost,
						Backlog.methodOf(backlog), WorkflowTable.NAME);
			}
		}
		return most > asked || !more;
	}

	private long evictions() {
		return this.table.readLocal((works) -> (works.archive != null) ? works.archive.evictions() : 0).join();
	}

	private List<Head> line(String line, long place, String id, long until, int most) {
		return this.setup.lookups().quick.call((rows) -> rows.line(line, place, id, until, most)).join();
	}

	private static List<Head> first(List<Head> heads, Shares shares) {
		return heads.isEmpty() ? heads : Portions.of(heads, Head::length, shares.bytes() / 4).get(0);
	}

	/** Returns whether all of them are in the heap now, or have ended. */
	private boolean load(long seen, List<Head> heads) {
		List<Head> missing = this.table
			.readLocal((works) -> heads.stream().filter((head) -> works.isInDatabase(head.id())).toList())
			.join();
		List<StoredWork.Columns> columns = new ArrayList<>();
		for (List<Head> part : Portions.of(missing, Head::length, 4 * Portions.BYTES)) {
			this.setup.lookups().quick.call((rows) -> rows.rows(part.stream().map(Head::id).toList()))
				.join()
				.forEach((row) -> columns.add(StoredWork.toLoad(row)));
		}
		return Portions.of(columns, StoredWork.Columns::bytes, Math.min(Portions.BYTES, this.setup.roomOfEntry()))
			.stream()
			.allMatch((part) -> this.table.submit(new Load(seen, part, List.of())).join());
	}

	/** When a search for timers continues, and after which row. */
	private record Search(long time, long place, String id) {

		static Search at(long time) {
			return new Search(time, Long.MIN_VALUE, "");
		}

	}

	/** How far a backlog had come at a count of evictions. */
	private record Position(long seen, long passed, int stored) {

		static Optional<Position> of(WorkTable works, String name) {
			return Optional.ofNullable(works.archive)
				.flatMap((archive) -> Optional.ofNullable(archive.backlogs.get(name))
					.map((backlog) -> new Position(archive.evictions(), backlog.passed, backlog.stored)));
		}

	}

	/**
	 * What the state says.
	 *
	 * @param large whether the works in progress exceed their share of the heap
	 * @param resting the methods that have works in the database that wait
	 * @param backlogs those of all methods, and of the keys that need more works
	 */
	private record Plan(boolean large, List<String> resting, List<String> backlogs, Map<String, MethodLoad> loads) {

		static Plan of(WorkTable works, Shares shares, long now) {
			Archive archive = works.archive;
			boolean large = works.footprint.ofOpen() > shares.bytes();
			if (archive == null || (!large && archive.resting.isEmpty() && archive.backlogs.isEmpty())) {
				return new Plan(false, List.of(), List.of(), Map.of());
			}
			return new Plan(large, List.copyOf(archive.resting.keySet()),
					archive.backlogs.keySet().stream().filter((name) -> isWanted(works, name)).toList(),
					MethodLoad.of(works, now, shares));
		}

		private static boolean isWanted(WorkTable works, String backlog) {
			String key = Backlog.keyOf(backlog);
			return key == null || !works.keyLimits.hasLongQueue(Backlog.methodOf(backlog), key);
		}

		MethodLoad load(String method) {
			return this.loads.getOrDefault(method, new MethodLoad());
		}

	}

}
