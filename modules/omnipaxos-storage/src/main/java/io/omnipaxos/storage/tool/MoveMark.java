package io.omnipaxos.storage.tool;

import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;
import org.jspecify.annotations.Nullable;

/**
 * A mark in the identity of data that are being moved. It replaces the name of the
 * cluster, so that no release starts a node with these data, and each reports the mark in
 * its error message. The identity of the storage does not change.
 *
 * @param cluster name of the cluster
 * @param stage stage of the move
 * @param id random number of the move, which the original shares with its copies
 * @param chosen random number of the chosen copy, which the original shares with it while
 * it is being activated; {@code null} before and after that
 */
record MoveMark(String cluster, MoveStage stage, String id, @Nullable String chosen) {

	private static final Pattern MARKED = Pattern.compile("(.*) \\((.*), move ([0-9a-f]{8})(?:-([0-9a-f]{8}))?\\)",
			Pattern.DOTALL);

	/** Returns the mark of an original when a move starts. */
	static MoveMark begin(NodeIdentity original) {
		return new MoveMark(original.cluster(), MoveStage.LEAVING, draw(), null);
	}

	private static String draw() {
		return UUID.randomUUID().toString().substring(0, 8);
	}

	/** Returns a number that only depends on a text. */
	static String numberOf(String text) {
		return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
	}

	/** Returns the mark of an identity, if it has one. */
	static Optional<MoveMark> of(NodeIdentity identity) {
		Matcher matcher = MARKED.matcher(identity.cluster());
		if (matcher.matches()) {
			for (MoveStage stage : MoveStage.values()) {
				if (stage.text().equals(matcher.group(2))) {
					return Optional.of(new MoveMark(matcher.group(1), stage, matcher.group(3), matcher.group(4)));
				}
			}
		}
		return Optional.empty();
	}

	/** Returns the name of the cluster, whether the identity has a mark or not. */
	static String clusterOf(NodeIdentity identity) {
		return of(identity).map(MoveMark::cluster).orElse(identity.cluster());
	}

	MoveMark at(MoveStage other) {
		return new MoveMark(this.cluster, other, this.id, this.chosen);
	}

	/** Returns the mark for when a copy was chosen. */
	MoveMark choosing() {
		return new MoveMark(this.cluster, this.stage, this.id, draw());
	}

	/** Returns the mark for when the chosen copy is active. */
	MoveMark done() {
		return new MoveMark(this.cluster, this.stage, this.id, null);
	}

	/** Returns an identity with this mark. */
	NodeIdentity on(NodeIdentity identity) {
		String move = (this.chosen != null) ? this.id + "-" + this.chosen : this.id;
		return identity.withCluster("%s (%s, move %s)".formatted(this.cluster, this.stage.text(), move));
	}

	/** Returns the identity without a mark, with which a node can start. */
	NodeIdentity removedFrom(NodeIdentity identity) {
		return identity.withCluster(this.cluster);
	}

}
