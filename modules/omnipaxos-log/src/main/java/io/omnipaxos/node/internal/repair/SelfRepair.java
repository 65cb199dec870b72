package io.omnipaxos.node.internal.repair;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.Witnesses.Stage;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.support.internal.repair.StoragePlace;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All that a node with its own storage does for its disk without an operator. One thread
 * looks, about once a second, and may wait for peers. Any thread may ask.
 */
public final class SelfRepair {

	private static final Logger logger = LoggerFactory.getLogger(SelfRepair.class);

	private final OmniPaxosNode node;

	private final Scrub scrub;

	private final Witnesses witnesses;

	private final SlowLeader slowLeader;

	/** Is absent if the storage can't be set aside. */
	private final @Nullable Replacement replacement;

	/**
	 * Creates the repair of a node that has not started.
	 * @param place where its storage is, or {@code null} if that can't be set aside
	 */
	public SelfRepair(OmniPaxosNode node, StorageFactory storage, Scrub scrub, @Nullable StoragePlace place,
			Host host) {
		this.node = node;
		this.scrub = scrub;
		this.witnesses = new Witnesses(node, scrub, this::stage);
		this.slowLeader = new SlowLeader(node);
		this.replacement = (place != null) ? new Replacement(place,
				new StorageRepair(node, scrub, this.witnesses, place, host), new Rejoining(node, place)) : null;
		// Its peers may be empty too, and would found a cluster with its vote.
		if (place != null && !place.copies().isEmpty() && storage.usedLogs().isEmpty()) {
			node.logs().forEach((log) -> ((DefaultReplicatedLog<?>) log).startWithoutVote());
		}
	}

	/**
	 * Has the next start set aside a storage that is too damaged to be opened. Its node
	 * can't ask the others, but it has no vote to lose either.
	 */
	public static void refusedToStart(StoragePlace place) {
		if (place.isRepairable() && place.hasRoom()) {
			place.markDamaged();
			logger.warn("The storage in {} is damaged. The next start sets it aside, and fetches the logs",
					place.directory());
		}
		else {
			logger.warn("The storage in {} is damaged, and is not repaired, because {}", place.directory(),
					place.isRepairable() ? "its disk has no room for a second storage"
							: "no running node has recorded that the others can replace all of its content");
		}
	}

	/** Begins to answer the other nodes. */
	public void start() {
		this.witnesses.answerPeers();
		this.slowLeader.answerPeers();
	}

	public void look() {
		this.scrub.look();
		this.slowLeader.look();
		if (this.replacement != null) {
			this.replacement.rejoining().look();
			this.replacement.repair().look(damage().isPresent());
		}
	}

	public void stop() {
		this.scrub.stop();
	}

	public Scrub scrub() {
		return this.scrub;
	}

	/** Describes the damage that the last scrub has found, or that has stopped a log. */
	public Optional<String> damage() {
		return damageOf(this.node, this.scrub);
	}

	static Optional<String> damageOf(OmniPaxosNode node, Scrub scrub) {
		return Optional.ofNullable(scrub.last())
			.filter((result) -> result.outcome() == Scrub.Outcome.DAMAGED)
			.map(Scrub.Result::text)
			.or(() -> node.logs()
				.stream()
				.map((log) -> node.failure(log.name()))
				.filter(StorageDamagedException.class::isInstance)
				.map(Throwable::getMessage)
				.findFirst());
	}

	/** Returns why damage or a lost vote is not cured yet. It continues "because". */
	public Optional<String> waiting() {
		if (this.replacement == null) {
			return damage().map((damage) -> "only a node with a fixed ID sets a storage aside, and only files or H2");
		}
		return Optional.ofNullable(
				damage().isPresent() ? this.replacement.repair().waiting() : this.replacement.rejoining().waiting());
	}

	/** Returns the directories with the storages that were set aside. */
	public List<Path> copies() {
		return (this.replacement != null) ? this.replacement.place().copies() : List.of();
	}

	private Stage stage() {
		if (this.replacement == null) {
			return Stage.NONE;
		}
		return this.replacement.rejoining().isUnderWay() ? Stage.UNDER_WAY : this.replacement.repair().stage();
	}

	/** A repair sets the storage aside, and the next process rejoins with a new one. */
	private record Replacement(StoragePlace place, StorageRepair repair, Rejoining rejoining) {
	}

	/** The application around a node. */
	public interface Host {

		/**
		 * Returns why its storage must not be set aside, which continues "because". It
		 * throws an exception if that is not known at the moment.
		 */
		Optional<String> obstacle();

		/** Ends the process, so that its supervisor starts the next one. */
		void restart();

	}

}
