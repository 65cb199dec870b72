package io.omnipaxos.core.model;

import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * The last proposal of each node in a prefix of the log. Its size depends on the number
 * of nodes, not on the length of the log.
 * <p>
 * If there are more than {@value #MOST} nodes, only those with the latest sessions are
 * kept. This depends on nothing but the prefix, so all nodes forget the same ones. A
 * forgotten node may propose again in a session that is newer than all those in the
 * table.
 *
 * @param last last proposal of each node, in the order of their pids
 */
public record SessionTable(List<ProposalId> last) {

	/** Lower than the limit of earlier releases, which never forget a node. */
	public static final int MOST = 1000;

	private static final Comparator<ProposalId> AGE = Comparator.comparingLong(ProposalId::session)
		.thenComparing(ProposalId::pid);

	/** The table of an empty log. */
	public static final SessionTable EMPTY = new SessionTable(List.of());

	public SessionTable {
		last = List.copyOf(last);
		for (int i = 1; i < last.size(); i++) {
			if (last.get(i - 1).pid().compareTo(last.get(i).pid()) >= 0) {
				throw new IllegalArgumentException(
						"Proposal %s is out of order or a duplicate in %s".formatted(last.get(i), last));
			}
		}
	}

	/**
	 * Creates a table from proposals in any order. If a node has several, the last one in
	 * the collection counts.
	 */
	public static SessionTable of(Collection<ProposalId> proposals) {
		TreeMap<NodeId, ProposalId> byNode = new TreeMap<>();
		proposals.forEach((id) -> byNode.put(id.pid(), id));
		return new SessionTable(List.copyOf(byNode.values()));
	}

	/** Returns this table with {@code id} as the last proposal of its node. */
	public SessionTable with(ProposalId id) {
		int size = this.last.size();
		int place = place(id.pid());
		boolean known = isAt(place, id.pid());
		ProposalId[] changed = this.last.toArray(new ProposalId[known ? size : size + 1]);
		if (!known) {
			System.arraycopy(changed, place, changed, place + 1, size - place);
		}
		changed[place] = id;
		SessionTable all = new SessionTable(List.of(changed));
		return (changed.length > MOST) ? all.withoutOldest() : all;
	}

	private SessionTable withoutOldest() {
		ProposalId oldest = Collections.min(this.last, AGE);
		return new SessionTable(this.last.stream().filter((id) -> !id.equals(oldest)).toList());
	}

	/**
	 * Returns the first session in which a node may propose that is not in this table, as
	 * it may have been forgotten with an earlier one. Zero if no node was forgotten.
	 */
	public long firstSessionOfOthers() {
		return (this.last.size() < MOST) ? 0 : Collections.min(this.last, AGE).session() + 1;
	}

	/**
	 * Returns this table after the log has advanced to the point at which {@code later}
	 * was taken.
	 */
	public SessionTable with(SessionTable later) {
		SessionTable all = this;
		for (int i = 0; i < later.last.size(); i++) {
			all = all.with(later.last.get(i));
		}
		return all;
	}

	/** Returns the last proposal of {@code pid}, or {@code null} if there is none. */
	public @Nullable ProposalId of(NodeId pid) {
		int place = place(pid);
		return isAt(place, pid) ? this.last.get(place) : null;
	}

	/** Returns whether {@code id} is in the prefix that this table describes. */
	public boolean covers(ProposalId id) {
		ProposalId known = of(id.pid());
		return known != null && known.session() == id.session() && known.seq() >= id.seq();
	}

	/**
	 * Returns whether this can be the table of a longer prefix of the same log. It has to
	 * contain, for every node in the other table, the same or a later proposal, unless
	 * that node was forgotten.
	 */
	public boolean mayFollow(SessionTable earlier) {
		for (ProposalId id : earlier.last) {
			ProposalId later = of(id.pid());
			boolean follows = (later != null) ? later.session() > id.session() || covers(id)
					: id.session() < firstSessionOfOthers();
			if (!follows) {
				return false;
			}
		}
		return true;
	}

	/** Index of a node's proposal, or its insertion point. */
	private int place(NodeId pid) {
		int low = 0;
		int high = this.last.size();
		while (low < high) {
			int middle = (low + high) >>> 1;
			if (this.last.get(middle).pid().compareTo(pid) < 0) {
				low = middle + 1;
			}
			else {
				high = middle;
			}
		}
		return low;
	}

	private boolean isAt(int place, NodeId pid) {
		return place < this.last.size() && this.last.get(place).pid().equals(pid);
	}

	@Override
	public String toString() {
		return this.last.toString();
	}

}
