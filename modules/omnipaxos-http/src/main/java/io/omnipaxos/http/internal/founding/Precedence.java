package io.omnipaxos.http.internal.founding;

import java.time.Duration;
import java.util.Collections;

import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node whose settings name its cluster yields to another cluster that
 * greets it. Without a discovery, it can't tell a greeting that is meant for it from one
 * for an instance that had its address. So a new node yields at once, as it has little to
 * lose, and any other only if the greetings last.
 * <p>
 * Time is given in milliseconds. For one thread.
 */
final class Precedence {

	/** For so long, a node that has started empty is new. */
	static final long NEW = Duration.ofMinutes(10).toMillis();

	/** After this, name servers should have dropped an address that was reused. */
	static final long LASTING = Duration.ofMinutes(1).toMillis();

	private final @Nullable Long startedEmpty;

	private final boolean proven;

	private @Nullable Meeting meeting;

	/**
	 * Creates the rule of a node.
	 * @param startedEmpty when it starts without data, or {@code null} if it has some
	 * @param proven whether greetings prove the secret or a certificate
	 */
	Precedence(@Nullable Long startedEmpty, boolean proven) {
		this.startedEmpty = startedEmpty;
		this.proven = proven;
	}

	/**
	 * Takes what an instance says about its cluster.
	 * @param address where that instance is
	 * @return whether that is another cluster, and has entries
	 */
	boolean greeted(String address, Member own, Member other, long now) {
		// A cluster that has one of the voters of this node may be its own.
		if (other.entries() == 0 || own.sharesLog(other)
				|| !Collections.disjoint(own.voters().keySet(), other.voters().keySet())) {
			return false;
		}
		// It may yield to the peers of this node, which then only looks new.
		if (!other.second().isEmpty() && !mayBeTakenForPredecessor(now)) {
			return true;
		}
		Meeting before = meeting(now);
		long since = (before != null) ? before.since() : now;
		// The members of the other cluster may all be replaced by younger ones.
		boolean yields = (before != null && before.yields()) || precedesNewNode(own, other, now)
				|| (this.proven && now - since >= LASTING && isLarger(own, other) && other.serves());
		this.meeting = new Meeting(address, since, now, yields);
		return true;
	}

	/** A cluster still yields for a while to a process that has ended with its data. */
	private boolean mayBeTakenForPredecessor(long now) {
		return this.startedEmpty != null && now - this.startedEmpty < SecondCluster.FORGOTTEN;
	}

	/** A new node soon has entries, too. Nodes with fixed IDs report no age. */
	private boolean precedesNewNode(Member own, Member other, long now) {
		if (this.startedEmpty == null || now - this.startedEmpty >= NEW) {
			return false;
		}
		Long age = other.age();
		return age == null || age > now - this.startedEmpty || isLarger(own, other);
	}

	private static boolean isLarger(Member own, Member other) {
		return own.compareClusters(other) > 0;
	}

	/** Returns where the cluster is that this node yields to, or {@code null}. */
	@Nullable String prevailing(long now) {
		Meeting last = meeting(now);
		return (last != null && last.yields()) ? last.address() : null;
	}

	private @Nullable Meeting meeting(long now) {
		Meeting last = this.meeting;
		return (last != null && now - last.latest() < SecondCluster.FORGOTTEN) ? last : null;
	}

	/**
	 * Greetings of another cluster without a long pause.
	 *
	 * @param address where the latest came from
	 * @param since time of the first
	 * @param latest time of the latest
	 * @param yields whether this node takes no writes until they end
	 */
	private record Meeting(String address, long since, long latest, boolean yields) {
	}

}
