package io.omnipaxos.node.internal.repair;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.repair.StoragePlace;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives a member that has lost its storage its vote back. One thread looks, and any may
 * ask.
 */
final class Rejoining {

	private static final Logger logger = LoggerFactory.getLogger(Rejoining.class);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private final OmniPaxosNode node;

	private final StoragePlace place;

	private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);

	private volatile boolean underWay;

	private volatile @Nullable String waiting;

	Rejoining(OmniPaxosNode node, StoragePlace place) {
		this.node = node;
		this.place = place;
	}

	boolean isUnderWay() {
		return this.underWay;
	}

	/** Returns why the node still has no vote, or {@code null}. */
	@Nullable String waiting() {
		return this.waiting;
	}

	void look() {
		boolean lost = hasLostVote();
		this.underWay = lost && this.place.isMounted();
		if (!this.underWay) {
			this.waiting = lost
					? ("%s has no file %s, so its volume may just be unmounted. If the disk is new, create that"
							+ " file")
						.formatted(this.place.directory(), StoragePlace.VOLUME_MARKER)
					: null;
		}
		else if (this.attempt.isDone()) {
			this.attempt = Logs.caughtUp(this.node).thenCompose((none) -> join()).exceptionally(this::failed);
		}
	}

	/** Only a node that has caught up knows that it was not removed meanwhile. */
	private CompletableFuture<Void> join() {
		this.waiting = null;
		if (!hasLostVote()) {
			return CompletableFuture.completedFuture(null);
		}
		return this.node.changeMembers(MemberChange.adding(this.node.config().server().pid().value()), PATIENCE)
			.thenAccept((configuration) -> logger.info("This node has its vote back, in {}", configuration));
	}

	private @Nullable Void failed(Throwable failure) {
		Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
		this.waiting = (cause instanceof IllegalStateException) ? cause.getMessage() : whyBehind();
		logger.debug("This node does not get its vote back yet", cause);
		return null;
	}

	private String whyBehind() {
		if (this.node.logs().stream().anyMatch((log) -> log.status().missingFrom() >= 0)) {
			return "the others have trimmed entries that it needs";
		}
		List<Path> copies = this.place.copies();
		return "it has not caught up with a majority" + (copies.isEmpty() ? ""
				: ". If that is lost, the damaged storage in %s may have writes that no other node has"
					.formatted(copies.get(copies.size() - 1)));
	}

	/** A node that abstains gets its next vote by another rule. */
	private boolean hasLostVote() {
		return this.node.logs().stream().anyMatch((log) -> {
			ReplicaStatus status = log.status();
			return status.learner() && status.configuration().nodes().contains(status.pid())
					&& !this.node.abstainsIn(log.name());
		});
	}

}
