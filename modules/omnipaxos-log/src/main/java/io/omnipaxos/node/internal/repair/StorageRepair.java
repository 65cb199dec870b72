package io.omnipaxos.node.internal.repair;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.repair.SelfRepair.Host;
import io.omnipaxos.node.internal.repair.Witnesses.Report;
import io.omnipaxos.node.internal.repair.Witnesses.Stage;
import io.omnipaxos.support.internal.repair.StoragePlace;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.Backoff;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when a running node gives up its damaged storage. The files are only moved by
 * the next process, before it opens them. One thread looks, and any may ask.
 */
final class StorageRepair {

	private static final Logger logger = LoggerFactory.getLogger(StorageRepair.class);

	/** Each round makes all voters read their storages. */
	private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(2), Duration.ofMinutes(5));

	private final OmniPaxosNode node;

	private final Scrub scrub;

	private final Witnesses witnesses;

	private final StoragePlace place;

	private final Host host;

	private volatile Stage stage = Stage.NONE;

	private volatile @Nullable String waiting;

	/** Why the storage could not be replaced when that was last known. */
	private Optional<String> obstacle = Optional.empty();

	private @Nullable Round round;

	private Duration pause = Duration.ZERO;

	private long pausedAt;

	/** The last time at which no voter was known to be silent. */
	private long completeAt;

	StorageRepair(OmniPaxosNode node, Scrub scrub, Witnesses witnesses, StoragePlace place, Host host) {
		this.node = node;
		this.scrub = scrub;
		this.witnesses = witnesses;
		this.place = place;
		this.host = host;
	}

	Stage stage() {
		return this.stage;
	}

	/** Returns why a damaged storage stays, or {@code null}. */
	@Nullable String waiting() {
		return this.waiting;
	}

	void look(boolean damaged) {
		if (this.stage == Stage.UNDER_WAY) {
			return;
		}
		recordObstacle();
		Optional<String> own = damaged ? ownObjection() : Optional.empty();
		if (damaged && own.isEmpty()) {
			this.stage = Stage.WANTED;
			askOthers();
			return;
		}
		this.stage = Stage.NONE;
		this.round = null;
		this.pause = Duration.ZERO;
		waitFor(own.orElse(null));
	}

	private void recordObstacle() {
		ClusterConfig configuration = this.node.configuration();
		try {
			this.obstacle = Optional.of("the other voters are no majority without this node")
				.filter((text) -> configuration.nodes().size() <= Logs.quorumOf(configuration))
				.or(() -> Logs.trimmed(this.node).map("log %s was trimmed, so an empty node can't catch up"::formatted))
				.or(this.host::obstacle);
		}
		catch (RuntimeException ex) {
			logger.debug("The storage does not say what else it holds, so its last answer counts", ex);
			return;
		}
		if (this.obstacle.isPresent() || Logs.votesInAll(this.node)) {
			this.place.setRepairable(this.obstacle.isEmpty());
		}
	}

	private Optional<String> ownObjection() {
		if (this.obstacle.isPresent()) {
			return this.obstacle;
		}
		if (!this.place.isRepairable()
				|| !this.node.configuration().nodes().contains(this.node.config().server().pid())) {
			return Optional
				.of("this node has been removed, or has not voted with this storage since repair was turned on");
		}
		return this.place.hasRoom() ? Optional.empty()
				: Optional.of("the disk of %s has no room for a second storage".formatted(this.place.directory()));
	}

	/** The node reads its own storage again too, because a misread is no damage. */
	private void askOthers() {
		if (this.round == null) {
			if (this.pause.isZero()) {
				this.completeAt = System.nanoTime();
			}
			else if (System.nanoTime() - this.pausedAt < this.pause.toNanos()) {
				return;
			}
			this.round = new Round(ThreadLocalRandom.current().nextLong(), this.scrub.request());
		}
		boolean confirmed = this.round.own().isDone();
		NodeId self = this.node.config().server().pid();
		ClusterConfig configuration = this.node.configuration();
		Map<NodeId, Report> reports = this.witnesses.ask(configuration.peersOf(self), this.round.number());
		if (confirmed && reports.values().stream().allMatch(Report::done)) {
			this.round = null;
			decide(new Consent(self, configuration, reports, this.node::nameOf));
		}
	}

	private void decide(Consent consent) {
		this.pausedAt = System.nanoTime();
		this.pause = this.pause.isZero() ? PAUSES.first() : PAUSES.after(this.pause);
		if (consent.silent().isEmpty()) {
			this.completeAt = this.pausedAt;
		}
		Optional<String> objection = consent
			.objection(this.pausedAt - this.completeAt < StoragePlace.DECISION_LIFE.toNanos());
		waitFor(objection.orElse(null));
		if (objection.isEmpty() && SelfRepair.damageOf(this.node, this.scrub).isPresent()) {
			this.place.markDamaged();
			this.stage = Stage.UNDER_WAY;
			this.host.restart();
		}
	}

	private void waitFor(@Nullable String reason) {
		if (reason != null && !reason.equals(this.waiting)) {
			logger.warn("The damaged storage is not repaired, because {}", LogLines.escape(reason));
		}
		this.waiting = reason;
	}

	private record Round(long number, CompletableFuture<?> own) {
	}

}
