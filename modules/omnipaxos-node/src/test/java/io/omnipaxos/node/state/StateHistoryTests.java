package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.internal.FewEvents;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

/** The events and the results that a state keeps are limited in size and in age. */
class StateHistoryTests {

	private static final StateType<Mails> TYPE = StateType.of(Mails.class, Send.class).publishing(Sent.class);

	private static final Duration WEEK = Duration.ofDays(7);

	@Test
	@Tag("full")
	void theyStopGrowingBeforeTheRoomIsFull() {
		try (StateCluster<Mails> cluster = new StateCluster<>(1, TYPE)) {
			cluster.node(1).maxStateSize(6 << 20);
			for (int i = 0; i < 50; i++) {
				answer(cluster.state(1).submit("mail-" + i, new Send("x".repeat(100_000))));
			}
			assertThat(Room.of(cluster.log(1)).isFull()).isFalse();
		}
	}

	@Test
	void newIdsAreRefusedIfIdsFillTheRoom() {
		try (StateCluster<Mails> cluster = new StateCluster<>(1, TYPE)) {
			Replicated<Mails> mails = cluster.state(1);
			IntStream.range(0, 1000)
				.mapToObj((number) -> mails.submit("mail-" + number, new Send("")))
				.toList()
				.forEach(StateCluster::answer);
			cluster.node(1).maxStateSize(100_000);

			assertThatThrownBy(() -> answer(mails.submit("new", new Send("")))).cause()
				.isInstanceOf(OverloadedException.class)
				.hasMessageContaining("keepAnswers");
			answer(mails.submit("mail-1", new Send("")));
			answer(mails.keepAnswers(500));
			answer(mails.submit("new", new Send("")));
		}
	}

	@Test
	void theyExpireByTheirAgeAlsoAcrossARestart() throws Exception {
		try (StateCluster<Mails> cluster = new StateCluster<>(1, TYPE)) {
			cluster.stopTime();
			restartWithRetention(cluster);
			answer(cluster.state(1).submit("first", new Send("ann@")));
			cluster.pass(Duration.ofDays(4));
			answer(cluster.state(1).submit("second", new Send("ben@")));
			assertThat(newSnapshot(cluster)).contains("ann@");
			restartWithRetention(cluster);

			cluster.pass(Duration.ofDays(4));
			assertThat(newSnapshot(cluster)).contains("ben@").doesNotContain("ann@");
			assertThatThrownBy(() -> answer(cluster.state(1).submit("first", new Send("ann@"))))
				.hasCauseInstanceOf(AnswerUnknownException.class);
			assertThat(answer(cluster.state(1).submit("second", new Send("ben@")))).isEqualTo("ben@");
			int sent = answer(cluster.state(1).read((mails) -> mails.sent));
			assertThat(sent).isEqualTo(2);
		}
	}

	@Test
	@Tag("full")
	void theLastOnesLeaveAQuietStateAndListenersNoticeThat() throws Exception {
		try (StateCluster<Mails> cluster = new StateCluster<>(1, TYPE)) {
			cluster.stopTime();
			restartWithRetention(cluster);
			answer(cluster.state(1).submit("only", new Send("ann@")));
			long digest = answer(cluster.state(1).digest());
			newSnapshot(cluster);

			await().until(() -> {
				cluster.pass(Duration.ofDays(1));
				return !snapshot(cluster).contains("ann@");
			});
			restartWithRetention(cluster);
			answer(cluster.state(1).read((mails) -> true));
			assertThat(answer(cluster.state(1).digest())).isEqualTo(digest);
			Listener listener = new Listener();
			cluster.state(1).followEvents(Sent.class, 0, listener, FollowOptions.DEFAULT);
			answer(listener.missed);
			answer(cluster.state(1).submit(new Send("ben@")));
			await().untilAsserted(() -> assertThat(listener.received).containsExactly(new Sent("ben@")));
		}
	}

	@Test
	void byDefaultOnlyTheEventsOfTheLibraryExpire() throws Exception {
		assertThat(snapshotAfterAWeek(TYPE)).contains("ann@");
		assertThat(snapshotAfterAWeek(TYPE.named("omnipaxos.mails"))).contains("ann@");
		StateType<Broker> broker = StateType.of(Broker.class, Send.class).publishing(Sent.class);
		assertThat(snapshotAfterAWeek(broker.named("omnipaxos.broker"))).doesNotContain("ann@");
	}

	private static String snapshotAfterAWeek(StateType<? extends Mails> type) throws Exception {
		try (StateCluster<? extends Mails> cluster = new StateCluster<>(1, type)) {
			cluster.stopTime();
			answer(cluster.state(1).submit(new Send("ann@")));
			cluster.pass(WEEK);
			return newSnapshot(cluster);
		}
	}

	private static void restartWithRetention(StateCluster<Mails> cluster) {
		cluster.stop(1);
		cluster.start(1, (state) -> cluster.node(1).stateRetention(WEEK));
	}

	private static String newSnapshot(StateCluster<?> cluster) throws Exception {
		answer(cluster.state(1).keepAnswers(Answers.DEFAULT_REQUESTS));
		answer(cluster.log(1).snapshot(true));
		return snapshot(cluster);
	}

	private static String snapshot(StateCluster<?> cluster) throws Exception {
		try (SnapshotInput stored = ((DefaultReplicatedLog<?>) cluster.log(1)).openSnapshot().orElseThrow()) {
			return new String(stored.readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	static class Mails {

		int sent;

	}

	static class Broker extends Mails implements FewEvents {

		@Override
		public long roomForEvents() {
			return 1 << 20;
		}

	}

	record Sent(String address) {
	}

	record Send(String address) implements Command<Mails, String> {

		@Override
		public String applyTo(Mails mails, Applied at) {
			mails.sent++;
			at.publish(new Sent(this.address));
			return this.address;
		}

	}

	private static final class Listener implements EventsListener<Sent> {

		private final CompletableFuture<Long> missed = new CompletableFuture<>();

		private final Queue<Sent> received = new ConcurrentLinkedQueue<>();

		@Override
		public void onEvents(List<Event<Sent>> events, long next) {
			events.forEach((event) -> this.received.add(event.value()));
		}

		@Override
		public long onMissed(long first) {
			this.missed.complete(first);
			return first;
		}

	}

}
