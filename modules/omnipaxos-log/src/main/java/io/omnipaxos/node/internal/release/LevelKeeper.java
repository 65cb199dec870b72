package io.omnipaxos.node.internal.release;

import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the format level in a node's own storage. The node takes the highest level of the
 * peers in its cluster, and stores it before it uses it or passes it on. For one thread
 * at a time.
 * <p>
 * If all voters have started empty, the cluster seems to be new. But the settings only
 * name the first voters, and a node that has lost its disk may not know the present ones
 * yet. So the level of a new cluster is only expected until a log has its first entry.
 */
public final class LevelKeeper {

	/** Only voters know the nodes without a vote, and only once these have connected. */
	private static final Duration WAIT_FOR_LEARNERS = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(LevelKeeper.class);

	private final FormatLevel level;

	private final StorageFactory storage;

	private final PeerReleases peers;

	private final Supplier<List<Long>> logs;

	private final boolean fixedVoters;

	private final Repetitions repetitions = new Repetitions();

	private int stored;

	private long startNanos;

	/**
	 * Creates the keeper of a node.
	 * @param logs returns the identities of its logs that have entries
	 * @param fixedVoters whether the voters in its settings can never have changed
	 */
	public LevelKeeper(FormatLevel level, StorageFactory storage, PeerReleases peers, Supplier<List<Long>> logs,
			boolean fixedVoters) {
		this.level = level;
		this.storage = storage;
		this.peers = peers;
		this.logs = logs;
		this.fixedVoters = fixedVoters;
	}

	/** Reads the stored level. Has to be called before the node answers its peers. */
	public void start(Past past, long nanos) {
		this.startNanos = nanos;
		this.stored = FormatLevels.readable(this.storage.formatLevel().orElse(FormatLevels.FIRST));
		if (past == Past.ENTRIES || (past == Past.PROMISES && this.stored == FormatLevels.FIRST)) {
			this.level.update(this.stored);
		}
		else if (this.stored > FormatLevels.FIRST) {
			this.level.expect(this.stored);
		}
		this.peers.report(this::report);
		tick(nanos);
	}

	private LevelReport report() {
		return new LevelReport(this.level.certain(), this.logs.get());
	}

	/** Stores the level if it has become known, or has risen. */
	public void tick(long nanos) {
		if (this.level.allows(FormatLevels.NEWEST)) {
			return;
		}
		// In this order, the levels include those of all peers that the others count.
		LevelReport own = report();
		int lowestRelease = this.peers.lowestReleaseOfAll();
		int found = Math.max(own.level(), this.peers.highestLevel(own));
		if (found > 0) {
			boolean mayRise = this.peers.hasVote() && nanos - this.startNanos >= WAIT_FOR_LEARNERS.toNanos();
			reach(mayRise ? this.level.next(found, lowestRelease) : found, own.level() > 0 || !own.logs().isEmpty());
		}
		else if (lowestRelease >= Release.CURRENT) {
			reach(this.level.stored().orElse(this.level.ofNewCluster()), !own.logs().isEmpty());
		}
	}

	/**
	 * Stores a level, and lets the node know it.
	 * @param proven whether it is known to be that of this node's cluster
	 */
	private void reach(int due, boolean proven) {
		if (due == this.level.certain() || !store(due)) {
			return;
		}
		if (proven || this.fixedVoters || due == FormatLevels.FIRST) {
			this.level.update(due);
			this.peers.askAll();
		}
		else {
			this.level.expect(due);
		}
	}

	private boolean store(int due) {
		try {
			if (due != this.stored) {
				this.storage.storeFormatLevel(due);
				this.stored = due;
			}
			return true;
		}
		catch (StorageException ex) {
			if (this.repetitions.isDue(NodeId.NONE, "store")) {
				logger.warn("This node can't store the format level {}, and tries again", due, ex);
			}
			return false;
		}
	}

	/** What a storage has at the start of its node. */
	public enum Past {

		NOTHING, PROMISES, ENTRIES

	}

}
