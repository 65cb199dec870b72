package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.UUID;

import io.omnipaxos.core.internal.shared.SharedLog;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.format.NodeData;
import io.omnipaxos.storage.format.NodeIdentity;
import io.omnipaxos.storage.tool.MoveMark.Stage;

/**
 * Moves the logs of a node to a shared database, where their history continues. As in a
 * {@link Move}, the original is marked first, and chooses one target before that is
 * activated. So the logs are never in use at both places, wherever a move is interrupted.
 */
final class MoveToDatabase {

	private final PrintStream out;

	private final NodeData source;

	private final OpenLogs logs;

	private final SharedPlace to;

	private final MoveMark mark;

	private final NodeIdentity original;

	MoveToDatabase(PrintStream out, NodeData source, OpenLogs logs, SharedPlace to) {
		this.out = out;
		this.source = source;
		this.logs = logs;
		this.to = to;
		this.mark = MoveMark.of(source.identity()).orElseGet(() -> MoveMark.begin(source.identity()));
		this.original = this.mark.removedFrom(source.identity());
	}

	/**
	 * Moves the logs, or completes an interrupted move.
	 * @param alone whether the user knows that other voters may have more
	 * @param replace whether the logs that the cluster has in the database are deleted
	 */
	void run(boolean alone, boolean replace) {
		String choice = uuid(this.to.toString()).toString().substring(0, 8);
		if (this.mark.stage() == Stage.ARRIVING) {
			throw new StorageException("The source is an incomplete copy. Move its original", null);
		}
		if (this.mark.stage() == Stage.LEFT && !choice.equals(this.mark.chosen())) {
			throw new StorageException(
					(this.mark.chosen() == null) ? "These logs were already moved"
							: "These logs were already moved, but not to %s. Use the last target".formatted(this.to),
					null);
		}
		MoveMark left = new MoveMark(this.mark.cluster(), Stage.LEFT, this.mark.id(), choice);
		if (this.mark.stage() != Stage.LEFT || !hasArrived()) {
			copy(left, alone, replace);
		}
		this.source.identify(left.done().on(this.original));
		this.out.printf("Moved. %s. Node %s no longer starts from its storage%n", this.to.starting(),
				this.original.node());
	}

	private void copy(MoveMark left, boolean alone, boolean replace) {
		Inventory inventory = new Inventory();
		this.logs.writeTo(inventory);
		inventory.lines().forEach(this.out::println);
		checkVoters(alone);
		SharedTarget target = new SharedTarget(this.to, inventory, replace, this::idOf);
		this.source.identify(this.mark.on(this.original));
		try {
			this.logs.writeTo(target);
		}
		catch (RuntimeException ex) {
			target.discardAfter(ex);
			this.out.printf("Node %s can't start now. Fix the cause and repeat the command%s. The cause:%n",
					this.original.node(),
					(this.mark.stage() == Stage.LEAVING) ? ", or undo the move with 'cancel'" : "");
			throw ex;
		}
		this.source.identify(left.on(this.original));
		target.activate();
	}

	/** One storage can't show whether the others have decided more. */
	private void checkVoters(boolean alone) {
		ClusterConfig voters = this.logs.configuration();
		if (!alone && !voters.nodes().stream().allMatch(this.original.node()::equals)) {
			throw new StorageException(("Node %s is in %s, whose other nodes may have more entries. Stop all nodes,"
					+ " compare them with 'show', and move the storage with the highest ballot and, among those,"
					+ " the most entries, with --alone. Skip one that has fewer entries than another has decided."
					+ " Never start the others again. Nothing was changed")
				.formatted(this.original.node(), voters), null);
		}
	}

	private boolean hasArrived() {
		Collection<SharedLog> there = this.to.prepare().values();
		return there.stream().anyMatch((log) -> log.id() == idOf(log.name()));
	}

	/** The same in each attempt of a move, which so recognises its own rows. */
	private long idOf(String log) {
		UUID derived = uuid(String.join("/", this.original.storageId(), this.mark.id(), this.to.cluster(), log));
		return (derived.getMostSignificantBits() >>> 2) | 1;
	}

	private static UUID uuid(String text) {
		return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8));
	}

}
