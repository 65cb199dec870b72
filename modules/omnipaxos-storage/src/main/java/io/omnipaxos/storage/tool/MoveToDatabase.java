package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.UUID;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import io.omnipaxos.support.internal.shared.SharedLog;

/**
 * Moves the logs of one or more nodes to a shared database, where their history
 * continues. As in a {@link Move}, the original is marked first, and chooses one target
 * before that is activated. So the logs are never in use at both places, wherever a move
 * is interrupted.
 */
final class MoveToDatabase {

	private final PrintStream out;

	private final Survivors from;

	private final SharedPlace to;

	private final MoveMark mark;

	private final NodeIdentity original;

	MoveToDatabase(PrintStream out, Survivors from, SharedPlace to) {
		this.out = out;
		this.from = from;
		this.to = to;
		this.mark = from.mark();
		this.original = from.original();
	}

	/**
	 * Moves the logs, or completes an interrupted move.
	 * @param alone whether the user knows that other voters may have more
	 * @param replace whether the logs that the cluster has in the database are deleted
	 */
	void run(boolean alone, boolean replace) {
		String choice = MoveMark.numberOf(this.to.toString());
		if (this.mark.stage() == MoveStage.LEFT && !choice.equals(this.mark.chosen())) {
			throw new StorageException(
					(this.mark.chosen() == null) ? "These logs were already moved"
							: "These logs were already moved, but not to %s. Use the last target".formatted(this.to),
					null);
		}
		MoveMark left = new MoveMark(this.mark.cluster(), MoveStage.LEFT, this.mark.id(), choice);
		if (this.mark.stage() != MoveStage.LEFT || !hasArrived()) {
			copy(left, alone, replace);
		}
		this.from.mark(left.done());
		this.out.printf("Moved. %s. No node starts from %s any more%n", this.to.starting(), this.from.places());
	}

	private void copy(MoveMark left, boolean alone, boolean replace) {
		List<MergedLog> logs = this.from.merge(this.out, alone || isOnlyVoter());
		Inventory inventory = Inventory.of(logs);
		inventory.lines().forEach(this.out::println);
		SharedTarget target = new SharedTarget(this.to, inventory, this.original.formatLevel(), replace, this::idOf);
		this.from.mark(this.mark);
		try {
			logs.forEach((log) -> log.writeTo(target));
		}
		catch (RuntimeException ex) {
			target.discardAfter(ex);
			this.out.printf("No node can start now. Fix the cause and repeat the command%s. The cause:%n",
					(this.mark.stage() == MoveStage.LEAVING) ? ", or undo the move with 'cancel' for each storage"
							: "");
			throw ex;
		}
		this.from.mark(left);
		target.activate();
	}

	/** A log that the application has dropped may still name voters that have left. */
	private boolean isOnlyVoter() {
		return this.from.places().size() == 1
				&& this.from.first().logs().configuration().nodes().equals(List.of(this.original.node()));
	}

	private boolean hasArrived() {
		Collection<SharedLog> there = this.to.prepare().values();
		return there.stream().anyMatch((log) -> log.id() == idOf(log.name()));
	}

	/** The same in each attempt of a move, which so recognises its own rows. */
	private long idOf(String log) {
		String text = String.join("/", this.original.storageId(), this.mark.id(), this.to.cluster(), log);
		UUID derived = UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
		return (derived.getMostSignificantBits() >>> 2) | 1;
	}

}
