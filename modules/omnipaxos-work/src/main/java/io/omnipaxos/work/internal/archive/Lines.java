package io.omnipaxos.work.internal.archive;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

import io.omnipaxos.work.internal.heap.Shares;
import io.omnipaxos.work.internal.state.Backlog;
import io.omnipaxos.work.internal.state.Children;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.Line.Kind;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;

/**
 * What each {@link Line} has in the heap at one moment, and so what leaves and enters it.
 * The lines share a budget. Each one loses what lies beyond its share, and it gets rows
 * back while it has less than half a share ahead of them.
 */
final class Lines {

	/**
	 * From this percentage of the room on, a method has to make room for its own works.
	 */
	private static final int NEARLY_FULL = 90;

	/** Of equals, the one that has not changed for the longest time is needed last. */
	private static final Comparator<Member> NEED = Comparator.comparing(Member::stage)
		.thenComparingLong(Member::place)
		.thenComparing(Comparator.comparingLong(Member::revision).reversed());

	private final Map<Line, List<Member>> lines = new HashMap<>();

	private final Map<String, Usage> methods = new HashMap<>();

	/** The ancestors whose bytes are counted with one of their descendants. */
	private final Set<Work> carried = new HashSet<>();

	private final long budget;

	private final long soon;

	private final int level;

	private final long share;

	/**
	 * Reads all works. For the thread of a query.
	 * @param level percentage of the room that is used
	 */
	Lines(WorkTable table, Shares shares, long now, int level) {
		this.budget = shares.budget();
		this.soon = now + shares.lookahead().toMillis();
		this.level = level;
		table.works().forEach((id, work) -> {
			if (!work.hasEnded()) {
				add(table, id, work);
			}
		});
		if (table.archive != null) {
			table.archive.counts().forEach((method, counts) -> usage(method).all += counts.heapBytes());
		}
		this.share = fairShare();
	}

	private void add(WorkTable table, String id, Work work) {
		Usage usage = usage(work.method);
		usage.all += work.bytes;
		boolean held = work.worker != Work.NONE;
		boolean queued = !held && table.isQueued(id, work);
		if (queued && !work.cancelling && !work.hasBegun()) {
			usage.notBegun += work.bytes;
		}
		if (held) {
			usage.held += work.bytes + bytesOfAncestors(table, work);
		}
		else if (!Children.hasAnyInHeap(table, work)) {
			addMember(table, id, work);
		}
	}

	/**
	 * All that is on the way from the start of a method to its queue counts as one line.
	 */
	private void addMember(WorkTable table, String id, Work work) {
		Stage stage = Backlog.mayTakeBack(table, id, work) ? Stage.QUEUE
				: work.waitsForKey() ? Stage.KEY : (work.position != null) ? Stage.BACKLOG : Stage.OTHER;
		Line line = (stage != Stage.OTHER) ? new Line(Kind.BACKLOG, work.method) : Line.of(table, id, work);
		long place = switch (stage) {
			case QUEUE -> Objects.requireNonNull(work.place);
			case KEY -> work.queuedSince;
			case BACKLOG, OTHER -> Line.placeOf(table, id, work);
		};
		this.lines.computeIfAbsent(line, (first) -> new ArrayList<>())
			.add(new Member(id, work.method, stage, place, work.revision(),
					work.bytes + bytesOfAncestors(table, work)));
	}

	/** They can't leave before their descendants. */
	private long bytesOfAncestors(WorkTable table, Work work) {
		long bytes = 0;
		Work parent = Children.parent(table, work);
		while (parent != null && parent.worker == Work.NONE && this.carried.add(parent)) {
			bytes += parent.bytes;
			parent = Children.parent(table, parent);
		}
		return bytes;
	}

	private Usage usage(String method) {
		return this.methods.computeIfAbsent(method, (first) -> new Usage());
	}

	/** Small lines leave the rest to the others, and one share is kept free for loads. */
	private long fairShare() {
		long rest = this.budget;
		int claims = this.lines.size() + 1;
		for (long size : this.lines.values().stream().mapToLong(Lines::bytesOf).sorted().toArray()) {
			if (size < rest / claims) {
				rest -= size;
				claims--;
			}
		}
		return rest / claims;
	}

	private static long bytesOf(List<Member> members) {
		return members.stream().mapToLong(Member::bytes).sum();
	}

	/** At least one work fits, however large it is. */
	private long halfShare() {
		return Math.max(1, this.share / 2);
	}

	/** Returns the works that should leave: for each line, those needed last first. */
	List<Member> surplus() {
		List<Member> surplus = new ArrayList<>();
		for (List<Member> members : this.lines.values()) {
			members.sort(NEED.reversed());
			long ahead = bytesOf(members);
			for (Member member : members) {
				boolean fits = ahead <= this.share;
				ahead -= member.bytes();
				if (fits || (ahead < halfShare() && isDue(member))) {
					break;
				}
				surplus.add(member);
			}
		}
		return surplus;
	}

	private boolean isDue(Member member) {
		return (member.stage() == Stage.OTHER) ? member.place() <= this.soon : member.stage() != Stage.KEY;
	}

	/** Returns how many bytes of the rows at a place may enter. */
	long roomAt(Line line, long place) {
		Usage usage = usage(line.owner());
		long ahead = this.lines.getOrDefault(line, List.of())
			.stream()
			.filter((member) -> member.place() <= place)
			.mapToLong(Member::bytes)
			.sum();
		return halfShare() - ahead - ((this.level >= Levels.HALF) ? usage.held : 0);
	}

	/** Returns how many bytes of the backlogs of a method may enter its queue. */
	long roomForBacklog(String method) {
		Usage usage = usage(method);
		if (isHeldBack(method)) {
			return 0;
		}
		return halfShare() - usage.notBegun - ((this.level >= Levels.HALF) ? usage.held : 0);
	}

	/** Returns whether a method fills a nearly full heap with what can't leave. */
	boolean isHeldBack(String method) {
		Usage usage = usage(method);
		return this.level >= NEARLY_FULL && usage.all - usage.held > this.budget;
	}

	/** Returns whether workers are getting through the works of a method. */
	boolean isMoving(String method) {
		return usage(method).held > 0;
	}

	Set<String> methods() {
		return Set.copyOf(this.methods.keySet());
	}

	/** A work in a line, with the bytes that its eviction gains. */
	record Member(String id, String method, Stage stage, long place, long revision, long bytes) {
	}

	/** How far a work has come towards a worker, the furthest first. */
	enum Stage {

		/**
		 * It is new and queued, so it has to go back into the backlog before it leaves.
		 */
		QUEUE,

		KEY,

		BACKLOG,

		/** It is in one of the other lines. */
		OTHER

	}

	/** What the works of a method take, in bytes. */
	private static final class Usage {

		long all;

		long held;

		/** Those that are queued, and have no step yet. */
		long notBegun;

	}

}
