package io.omnipaxos.node.internal.release;

import java.util.OptionalInt;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.support.internal.format.FormatLevels;
import io.omnipaxos.support.internal.text.Repetitions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the format level in a node's own storage. The node takes the highest level of its
 * peers, and stores it before it uses it or passes it on. If all voters have started
 * empty, and none has learnt a level, the cluster is new. For one thread at a time.
 * <p>
 * The level is no entry of a log, because that would take an index among the
 * application's entries.
 */
public final class LevelKeeper {

	private static final Logger logger = LoggerFactory.getLogger(LevelKeeper.class);

	private final FormatLevel level;

	private final StorageFactory storage;

	private final PeerReleases peers;

	private final Repetitions repetitions = new Repetitions();

	/**
	 * Reads the stored level. Has to be called before the node answers its peers.
	 * @param empty whether the node has never taken part in a cluster
	 */
	public LevelKeeper(FormatLevel level, StorageFactory storage, PeerReleases peers, boolean empty) {
		this.level = level;
		this.storage = storage;
		this.peers = peers;
		int stored = FormatLevels.readable(storage.formatLevel().orElse(FormatLevels.FIRST));
		if (!empty || stored > FormatLevels.FIRST) {
			level.update(stored);
		}
	}

	/** Stores the level if it has become known, or has risen. */
	public void tick() {
		if (!this.level.allows(FormatLevels.NEWEST)) {
			due().ifPresent(this::reach);
		}
	}

	private OptionalInt due() {
		int found = Math.max(this.level.stored().orElse(0), this.peers.highestLevel());
		if (!this.peers.knowsAllVoters()) {
			return (found > 0) ? OptionalInt.of(found) : OptionalInt.empty();
		}
		return OptionalInt
			.of((found > 0) ? this.level.next(found, this.peers.lowestRelease()) : this.level.ofNewCluster());
	}

	private void reach(int due) {
		if (due <= this.level.stored().orElse(0)) {
			return;
		}
		try {
			if (due > FormatLevels.FIRST) {
				this.storage.storeFormatLevel(due);
			}
			this.level.update(due);
			this.peers.tellAll();
		}
		catch (StorageException ex) {
			if (this.repetitions.isDue(NodeId.NONE, "store")) {
				logger.warn("This node can't store the format level {}, and tries again", due, ex);
			}
		}
	}

}
