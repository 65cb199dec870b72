package io.omnipaxos.playground.launcher;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** A node is a JVM that exits with the next status of the test. */
@Tag("full")
class SupervisorTests {

	@TempDir
	private Path data;

	private final Deque<Integer> statuses = new ArrayDeque<>();

	private final Supervisor supervisor = new Supervisor((node) -> List.of(Platform.JAVA, "-cp",
			System.getProperty("java.class.path"), Exit.class.getName(), String.valueOf(this.statuses.remove())));

	@ParameterizedTest
	@ValueSource(ints = { 3, 75 })
	void aFailedNodeIsStartedAgainAlsoAfterARefusedStartUntilItIsKilled(int status) throws IOException {
		this.statuses.addAll(List.of(status, 1, 137, 0));

		this.supervisor.start(node());
		superviseToTheEnd();

		assertThat(this.statuses).containsExactly(0);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 137, 143 })
	void aNodeThatHasEndedForAnotherReasonStaysDown(int status) throws IOException {
		this.statuses.addAll(List.of(status, 0));

		this.supervisor.start(node());
		superviseToTheEnd();

		assertThat(this.statuses).containsExactly(0);
	}

	@Test
	void aNodeThatAnotherLauncherHasAskedForIsSupervised() throws IOException {
		this.statuses.addAll(List.of(75, 0));

		node().request();
		superviseToTheEnd();

		assertThat(this.statuses).isEmpty();
		assertThat(node().isRequested()).isFalse();
	}

	@Test
	void aFailedNodeThatWasStoppedAndAskedForIsStillTriedAgain() throws IOException {
		this.statuses.addAll(List.of(75, 143, 1, 0));
		this.supervisor.start(node());
		superviseToTheEnd();

		node().request();
		superviseToTheEnd();

		assertThat(this.statuses).isEmpty();
	}

	private Node node() {
		return new Node(9, this.data);
	}

	private void superviseToTheEnd() {
		assertThat(Waits.until(Instant.now().plusSeconds(60), () -> !this.supervisor.lookAfter(node()))).isTrue();
	}

	static final class Exit {

		public static void main(String[] args) {
			System.exit(Integer.parseInt(args[0]));
		}

	}

}
