package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.util.Optional;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeData.KnownPeer;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import org.jspecify.annotations.Nullable;

/**
 * Moves all data of a node to another storage, in which it continues as the same node.
 * <p>
 * <b>The original determines which copy is used, and does so only once.</b> It is marked
 * before anything is copied, and each copy is marked from the start, so that no node can
 * start with any of them. When a copy is complete, a random number is written into the
 * copy and then into the original. Only then, the mark of the copy is removed. A copy
 * without the number in its original keeps its mark. So at most one storage is without a
 * mark, even after a failure, and whichever moves are repeated.
 */
class Move {

	private final PrintStream out;

	private final Place from;

	private final Place to;

	private final @Nullable String cluster;

	/**
	 * Prepares a move.
	 * @param cluster name that the cluster gets, or {@code null} if it keeps its name
	 */
	Move(PrintStream out, Place from, Place to, @Nullable String cluster) {
		this.cluster = cluster;
		this.out = out;
		this.from = from;
		this.to = to;
	}

	/** Moves all data, or continues an interrupted move. */
	void run() {
		this.to.checkOutside(this.from);
		try (NodeData source = open(this.from, null); OpenLogs logs = OpenLogs.of(source)) {
			NodeIdentity found = source.identity();
			MoveMark mark = MoveMark.of(found).orElseGet(() -> begin(source, logs));
			NodeIdentity original = mark.removedFrom(found);
			switch (mark.stage()) {
				case ARRIVING -> throw new StorageException(
						"%s contains an incomplete copy. Move its original again".formatted(this.from), null);
				case LEAVING -> copy(source, logs, mark, original);
				case LEFT -> finish(source, mark, original);
			}
			this.out.printf(
					"Moved. Node %s of cluster %s now starts from %s, and no longer from %s. Once it is healthy, "
							+ "%s%n",
					original.node(), renamed(original).cluster(), this.to, this.from, this.from.cleaning());
			Renaming.tell(this.out, this.from.clusterOf(original), this.to.clusterOf(renamed(original)));
			this.to.markUnclaimed(renamed(original).cluster());
		}
	}

	/**
	 * Cancels a move for which no copy was chosen. None can be chosen afterwards, because
	 * the original does not contain its number.
	 */
	static void cancel(PrintStream out, Place from) {
		try (NodeData source = from.open()) {
			NodeIdentity found = source.identity();
			MoveMark mark = MoveMark.of(found)
				.filter((marked) -> marked.stage() == MoveStage.LEAVING)
				.orElseThrow(() -> {
					String reason = MoveMark.of(found)
						.map((marked) -> marked.stage().advice())
						.orElse("No move was started");
					return new StorageException("There is nothing to cancel at %s. %s".formatted(from, reason), null);
				});
			NodeIdentity original = mark.removedFrom(found);
			source.identify(original);
			out.printf("Node %s of cluster %s starts from %s again. The incomplete copies can be deleted%n",
					original.node(), original.cluster(), from);
		}
	}

	/**
	 * Opens the data of a place.
	 * @param ifNew identity to write if there are no data, or {@code null} to create
	 * nothing
	 */
	NodeData open(Place place, @Nullable NodeIdentity ifNew) {
		return (ifNew != null) ? place.open(ifNew) : place.open();
	}

	/**
	 * Reads all data before the original is marked, because damaged data can't be copied.
	 */
	private MoveMark begin(NodeData source, OpenLogs logs) {
		this.out.printf("Reading all of %s ...%n", this.from);
		try {
			source.peers();
			this.to.checkRoom(logs.storages().values().stream().mapToLong(LogCheck::read).sum());
			return MoveMark.begin(source.identity());
		}
		catch (StorageException ex) {
			throw new StorageException(
					"%s can't be moved, and was not changed. %s".formatted(this.from, ex.getMessage()), ex);
		}
	}

	private void copy(NodeData source, OpenLogs logs, MoveMark mark, NodeIdentity original) {
		MoveMark arriving = mark.at(MoveStage.ARRIVING);
		try (NodeData target = open(this.to, arriving.on(original))) {
			checkBegun(target, arriving, original);
			target.identify(arriving.on(original));
			source.identify(mark.on(original));
			copy(source, logs, target);
			MoveMark choice = mark.choosing();
			target.identify(choice.at(MoveStage.ARRIVING).on(original));
			handOver(source, target, choice.at(MoveStage.LEFT), original);
		}
		catch (RuntimeException | Error ex) {
			if (isLeaving(source)) {
				this.out.printf("Node %s can start neither from %s nor from %s now. Fix the cause and repeat the"
						+ " command, or use another empty place instead of %s, or undo the move with 'cancel'. The"
						+ " cause:%n", original.node(), this.from, this.to, this.to);
			}
			throw ex;
		}
	}

	private static boolean isLeaving(NodeData source) {
		return MoveMark.of(source.identity()).filter((mark) -> mark.stage() == MoveStage.LEAVING).isPresent();
	}

	/**
	 * Checks that the target is empty, or has a part of this copy. A copy with another
	 * number contains the data of another time.
	 */
	private void checkBegun(NodeData target, MoveMark arriving, NodeIdentity original) {
		NodeIdentity there = target.identity();
		Optional<MoveMark> mark = MoveMark.of(there)
			.filter((found) -> found.stage() == MoveStage.ARRIVING && found.removedFrom(there).equals(original));
		boolean begun = mark.isPresent() && (mark.get().id().equals(arriving.id()) || isEmpty(target));
		if (!begun) {
			// A start that is refused next to the original has written its identity.
			String remedy = isEmpty(target)
					? "It has no logs, so %s. Then repeat the command".formatted(this.to.cleaning())
					: "Use an empty place";
			throw new StorageException("%s is not empty: it was written by cluster %s, node %s. %s. %s was not changed"
				.formatted(this.to, there.cluster(), there.node(), remedy, this.from), null);
		}
	}

	private static boolean isEmpty(NodeData data) {
		return data.logs().isEmpty() && data.peers().isEmpty();
	}

	private void copy(NodeData source, OpenLogs logs, NodeData target) {
		for (KnownPeer peer : source.peers()) {
			target.storage().peersIn(peer.configurationId()).rememberPeer(peer.pid(), peer.storageId());
		}
		target.storage().rememberLogs(source.storage().knownLogs());
		logs.storages().forEach((name, log) -> {
			this.out.printf("Log %s: copying %s entries ...%n", name,
					log.load().acceptedIndex() - log.load().compactedIndex());
			try (Storage copy = target.storage().open(name)) {
				new LogCopy(log, log.load(), copy).complete();
				LogCheck.read(copy);
			}
		});
	}

	/** Activates the chosen copy, unless this was done before. */
	private void finish(NodeData source, MoveMark left, NodeIdentity original) {
		try (NodeData target = openCopy()) {
			NodeIdentity there = target.identity();
			if (there.equals(renamed(original))) {
				throw new StorageException(("%s was already moved. If the target was %s, node %s starts from there")
					.formatted(this.from, this.to, original.node()), null);
			}
			if (!there.equals(left.at(MoveStage.ARRIVING).on(original)) || left.chosen() == null) {
				throw new StorageException(
						"%s was already moved, but not to %s. Use the last target".formatted(this.from, this.to), null);
			}
			handOver(source, target, left, original);
		}
	}

	/** A cluster that its folder has named gets the name of its new folder. */
	private NodeIdentity renamed(NodeIdentity original) {
		String name = this.cluster;
		if (name == null && !this.from.clusterOf(original).equals(original.cluster())) {
			name = this.to.folder().orElse(null);
		}
		return (name != null) ? original.withCluster(name) : original;
	}

	private NodeData openCopy() {
		try {
			return open(this.to, null);
		}
		catch (StorageException ex) {
			throw new StorageException(
					"%s was already moved, but not to this target: %s".formatted(this.from, ex.getMessage()), ex);
		}
	}

	/**
	 * Removes the mark from the chosen copy after its number was written into the
	 * original. Writes the original again even if it already has the number, because that
	 * may not be on the disk.
	 */
	private void handOver(NodeData source, NodeData target, MoveMark left, NodeIdentity original) {
		try {
			source.identify(left.on(original));
			target.identify(renamed(original));
			source.identify(left.done().on(original));
		}
		catch (RuntimeException | Error ex) {
			if (!isLeaving(source)) {
				this.out.printf("All data are copied, and only the last step is missing. Fix the cause and repeat the"
						+ " command. The cause:%n");
			}
			throw ex;
		}
	}

}
