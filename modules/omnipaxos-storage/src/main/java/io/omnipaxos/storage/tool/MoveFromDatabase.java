package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage;

/**
 * Moves the logs of a shared database to the storage of a node, where their history
 * continues. As in a {@link Move}, the original is closed first, and names one copy
 * before that is activated.
 */
final class MoveFromDatabase {

	private final PrintStream out;

	private final SharedPlace from;

	private final Collection<SharedLog> logs;

	MoveFromDatabase(PrintStream out, SharedPlace from) {
		this.out = out;
		this.from = from;
		this.logs = from.existingLogs().values();
	}

	private Optional<Destination> destination() {
		return this.logs.stream().map(SharedLog::moved).filter(Objects::nonNull).findFirst().map(Destination::new);
	}

	/** Moves the logs, or completes an interrupted move. */
	void run(Place to, NodeId node) {
		Destination chosen = destination().filter((one) -> !one.equals(Destination.UNDECIDED)).orElse(null);
		NodeIdentity identity = (chosen != null) ? finish(to, chosen) : copy(to, node);
		this.out.printf("Moved. %s. No instance starts from the database any more%n", FirstNode.starting(to, identity));
		to.markUnclaimed(identity.cluster());
	}

	private NodeIdentity copy(Place to, NodeId node) {
		SharedStorage storage = this.from.storage();
		this.from.checkStopped();
		Inventory inventory = new Inventory();
		this.from.content().writeTo(inventory);
		inventory.lines().forEach(this.out::println);
		inventory.tellWhatReturns(this.out);
		to.checkRoom(inventory.bytes());
		NodeIdentity identity = NodeIdentity.draw(this.from.cluster(), node, false)
			.withFormatLevel(SharedLog.formatLevelOf(this.logs));
		try (FirstNode target = new FirstNode(to, identity, SharedStorage.CONFIGURATION.configurationId())) {
			storage.markMoved(Destination.UNDECIDED.text());
			try {
				// An instance may have started, and written, since the first reading.
				this.from.checkStopped();
				this.from.content().writeTo(new WithoutTable(target, inventory.rows()));
			}
			catch (RuntimeException ex) {
				this.out
					.printf("No instance can start now. Fix the cause, empty %s, and repeat the command. Or undo the"
							+ " move with 'cancel'. The cause:%n", to);
				throw ex;
			}
			storage.markMoved(Destination.of(identity.storageId(), to.toString()).text());
			target.activate();
		}
		return identity;
	}

	/** Activates the chosen copy, unless this was done before. */
	private NodeIdentity finish(Place to, Destination chosen) {
		try (NodeData target = to.open()) {
			NodeIdentity found = target.identity();
			MoveMark mark = MoveMark.of(found).orElse(null);
			if (mark == null || mark.stage() != MoveStage.ARRIVING || !chosen.isStorage(found.storageId())) {
				throw new StorageException("%s does not wait for them".formatted(to), null);
			}
			target.identify(mark.removedFrom(found));
			return target.identity();
		}
		catch (StorageException ex) {
			throw new StorageException(
					"The logs of %s were already moved, to %s. %s".formatted(this.from, chosen.text(), ex.getMessage()),
					ex);
		}
	}

	/** Cancels a move for which no copy was chosen. */
	void cancel() {
		if (destination().filter(Destination.UNDECIDED::equals).isEmpty()) {
			throw new StorageException("There is nothing to cancel for %s. %s".formatted(this.from,
					destination().map((one) -> "Its logs were moved to " + one.text()).orElse("No move was started")),
					null);
		}
		this.from.storage().markMoved(null);
		this.out.printf("Instances start from %s again. The incomplete copies can be deleted%n", this.from);
	}

}
