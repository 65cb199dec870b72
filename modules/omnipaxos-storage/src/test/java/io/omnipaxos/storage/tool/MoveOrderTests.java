package io.omnipaxos.storage.tool;

import java.util.List;
import java.util.Random;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.tool.MovedNode.EndedException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * For all sequences of moves, and interruptions at each step: the node can start from at
 * most one place, which contains everything that the node has answered.
 */
@Tag("full")
class MoveOrderTests {

	/** More than a move has. */
	private static final int STEPS = 30;

	private static final List<String> PLACES = List.of("a", "b", "c", "d");

	private static void refuses(MovedNode node, String from, String to, String reason) {
		List<String> before = node.startable();
		assertThatExceptionOfType(StorageException.class).isThrownBy(() -> node.move(from, to))
			.withMessageContaining(reason);
		assertThat(node.startable()).isEqualTo(before);
	}

	/** Returns whether the move was interrupted. */
	private static boolean isEnded(MovedNode node, String from, String to, int steps) {
		try {
			node.move(from, to, steps);
			return false;
		}
		catch (EndedException ex) {
			return true;
		}
	}

	@Test
	void aMoveThatEndedAnywhereIsFinishedByTheSameCommand() {
		int steps = 0;
		MovedNode node = new MovedNode("a");
		while (isEnded(node, "a", "b", steps)) {
			if (!node.startable().equals(List.of("b"))) {
				node.move("a", "b");
			}
			assertThat(node.startable()).containsExactly("b");
			node.write();
			refuses(node, "a", "b", "was already moved. If the target was");
			node = new MovedNode("a");
			steps++;
		}
		assertThat(steps).isBetween(10, STEPS);
	}

	@Test
	void aMoveThatLeavesTheNodeWithoutAPlaceSaysWhatToDo() {
		int without = 0;
		for (int steps = 0; steps < STEPS; steps++) {
			MovedNode node = new MovedNode("a");
			if (isEnded(node, "a", "b", steps) && node.startable().isEmpty()) {
				assertThat(node.output()).as("after %d steps", steps).contains("repeat the command");
				without++;
			}
			else if (node.startable().equals(List.of("a"))) {
				assertThat(node.output()).as("after %d steps", steps).doesNotContain("repeat");
			}
		}
		assertThat(without).isGreaterThan(5);
	}

	/** The cancelled copy lacks entries that the node has answered since. */
	@Test
	void aCopyThatWasGivenUpIsNeverFinishedOnceTheNodeIsElsewhere() {
		for (int steps = 0; steps < STEPS; steps++) {
			MovedNode node = new MovedNode("a");
			if (isEnded(node, "a", "c", steps) && isMoved(node, "a", "b", -1)) {
				node.write();
				refuses(node, "a", "c", "already moved");
				if (node.startable().equals(List.of("b"))) {
					refuses(node, "b", "a", "not empty");
				}
				node.write();
			}
		}
	}

	@Test
	void twoMovesThatEndedCanEachBeTakenUpAgain() {
		for (String last : List.of("b", "c")) {
			MovedNode node = new MovedNode("a");
			assertThat(isEnded(node, "a", "b", 8)).isTrue();
			assertThat(isEnded(node, "a", "c", 8)).isTrue();
			assertThat(node.startable()).isEmpty();
			node.move("a", last);
			node.write();
			refuses(node, "a", last.equals("b") ? "c" : "b", "already moved");
		}
	}

	@Test
	void noOrderOfMovesLosesWhatTheNodeHasAnswered() {
		int moved = 0;
		for (long seed = 0; seed < 3_000; seed++) {
			Random random = new Random(seed);
			MovedNode node = new MovedNode("a");
			for (int move = 0; move < 12; move++) {
				moved += isMoved(node, any(random), any(random), random.nextInt(2 * STEPS)) ? 1 : 0;
				assertThat(node.startable()).as("seed %d, move %d", seed, move).hasSizeLessThan(2);
				if (!node.startable().isEmpty() && random.nextBoolean()) {
					node.write();
				}
			}
			for (String from : PLACES) {
				for (String to : List.of("a", "b", "c", "d", "new")) {
					moved += node.startable().isEmpty() && isMoved(node, from, to, -1) ? 1 : 0;
				}
			}
			node.write();
		}
		assertThat(moved).isGreaterThan(3_000);
	}

	private static String any(Random random) {
		return PLACES.get(random.nextInt(PLACES.size()));
	}

	/** Returns whether the move was neither refused nor interrupted. */
	private static boolean isMoved(MovedNode node, String from, String to, int steps) {
		try {
			return !isEnded(node, from, to, steps);
		}
		catch (StorageException ex) {
			return false;
		}
	}

	/**
	 * The first version wrote the same number into all copies, and did not record which
	 * one was chosen.
	 */
	@Test
	void marksOfTheFirstVersionAreUnderstood() {
		MovedNode node = new MovedNode("a");
		node.begin("b", marked("not complete, move 0123abcd"));
		node.begin("left", marked("moved to another storage, move 0123abcd"));
		refuses(node, "left", "b", "already moved");
		refuses(node, "left", "new", "already moved");
		refuses(node, "b", "new", "incomplete copy");

		node.begin("a", marked("being moved to another storage, move 0123abcd"));
		node.move("a", "b");
		assertThat(node.startable()).containsExactly("b");
	}

	private static NodeIdentity marked(String mark) {
		return new NodeIdentity("bank (%s)".formatted(mark), MovedNode.IDENTITY.node(), MovedNode.IDENTITY.storageId());
	}

}
