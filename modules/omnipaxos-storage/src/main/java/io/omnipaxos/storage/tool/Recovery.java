package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.time.Instant;
import java.util.List;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import io.omnipaxos.support.internal.copy.Forks;

/**
 * Merges the remaining storages of a cluster into an empty one. It continues as the node
 * of the first of them, and is the only voter. The cluster keeps its name and its
 * history, with a fork in each log that may have lost entries.
 * <p>
 * The marks are those of a {@link Move}. An incomplete copy is never continued, as it may
 * have been made from other storages.
 */
final class Recovery {

	private final PrintStream out;

	private final Survivors from;

	private final Place to;

	private final NodeIdentity node;

	Recovery(PrintStream out, Survivors from, Place to) {
		this.out = out;
		this.from = from;
		this.to = to;
		this.node = from.original();
	}

	/**
	 * Recovers the cluster, or completes an interrupted attempt.
	 * @param alone whether the user knows that other voters may have more
	 */
	void run(boolean alone) {
		this.from.places().forEach(this.to::checkOutside);
		MoveMark left = (this.from.mark().stage() == MoveStage.LEFT) ? this.from.mark() : copy(alone);
		activate(left);
		this.out.printf("Recovered. %s. No node starts from %s any more%n", FirstNode.starting(this.to, this.node),
				this.from.places());
	}

	/** Returns the mark with which the sources choose this copy. */
	private MoveMark copy(boolean alone) {
		List<MergedLog> logs = this.from.merge(this.out, alone);
		if (logs.isEmpty()) {
			throw new StorageException("There are no logs in %s. Nothing was changed".formatted(this.from.places()),
					null);
		}
		this.to.checkRoom(Inventory.of(logs).bytes());
		try (NodeData target = this.to.claim(this.node)) {
			try {
				this.from.mark(this.from.mark());
				fill(target, logs);
				MoveMark choice = this.from.mark().choosing();
				target.identify(choice.at(MoveStage.ARRIVING).on(this.node));
				return choice.at(MoveStage.LEFT);
			}
			catch (RuntimeException ex) {
				this.out.printf("No node can start now. Fix the cause and repeat the command with an empty target,"
						+ " or undo it with 'cancel' for each storage. The cause:%n");
				throw ex;
			}
		}
	}

	private void fill(NodeData target, List<MergedLog> logs) {
		int last = logs.stream()
			.flatMap((log) -> log.memberships().stream())
			.mapToInt((one) -> one.configuration().configurationId())
			.max()
			.orElse(0);
		OnlyVoter voter = new OnlyVoter(this.node, last + Forks.LEAP);
		long now = Instant.now().toEpochMilli();
		target.storage().rememberLogs(this.from.knownLogs());
		for (MergedLog log : logs) {
			try (Storage copy = target.storage().open(log.name())) {
				new LogCopy(log, log.state(), copy).complete();
				voter.takeOver(copy, log.doubt().isPresent() ? Forks.idOf(this.node.node(), log.state(), now) : null);
				LogCheck.read(copy);
			}
		}
	}

	private void activate(MoveMark left) {
		if (left.chosen() == null) {
			throw new StorageException("These logs were already moved", null);
		}
		try (NodeData target = this.to.open()) {
			if (!List.of(left.at(MoveStage.ARRIVING).on(this.node), this.node).contains(target.identity())) {
				throw new StorageException(
						"These logs were already moved, but not to %s. Use the last target".formatted(this.to), null);
			}
			this.from.mark(left);
			target.identify(this.node);
			this.from.mark(left.done());
		}
	}

}
