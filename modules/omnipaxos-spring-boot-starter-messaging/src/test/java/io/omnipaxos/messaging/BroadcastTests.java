package io.omnipaxos.messaging;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.messaging.Messages.JsonEvent;
import io.omnipaxos.messaging.Messages.Send;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.silent.Silent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
class BroadcastTests {

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void applicationWithNothingToBroadcastGetsAWarning(CapturedOutput output) {
		TestCluster.start(1, List.of(News.class), List.of(), false).close();
		assertThat(output).doesNotContain("does nothing");
		TestCluster.start(1, List.of(Silent.class), List.of(), false).close();
		assertThat(output).contains("The messaging starter does nothing");
	}

	@Test
	void errorOfAListenerDropsOnlyItsMessage() {
		try (TestCluster cluster = TestCluster.start(1, List.of(News.class), List.of(), false)) {
			List<String> received = new CopyOnWriteArrayList<>();
			Replicated<Messages> messages = cluster.replicated(1, Messages.class);
			try (Broadcast broadcast = new Broadcast(messages, () -> 0)) {
				broadcast.receive(JsonEvent.class, (event) -> {
					received.add(event.json());
					throw new NoClassDefFoundError("a test");
				});
				messages.submit(new Send("other", 0, new JsonEvent("any", "first"))).join();
				messages.submit(new Send("other", 0, new JsonEvent("any", "second"))).join();
				await().until(() -> broadcast.dropped() == 2);
				assertThat(received).containsExactly("first", "second");
			}
		}
	}

	@Test
	void senderWhoseClockIsBehindReachesAnInstanceThatHasJustStarted() {
		try (TestCluster cluster = TestCluster.start(1, List.of(News.class), List.of(), false)) {
			List<String> received = new CopyOnWriteArrayList<>();
			Replicated<Messages> messages = cluster.replicated(1, Messages.class);
			messages.submit(new Send("other", 0, new JsonEvent("any", "old"))).join();
			try (Broadcast broadcast = new Broadcast(messages, () -> 10_000)) {
				broadcast.receive(JsonEvent.class, (event) -> received.add(event.json()));
				await().until(() -> {
					messages.submit(new Send("other", 1, new JsonEvent("any", "new"))).join();
					return !received.isEmpty();
				});
				assertThat(received).containsOnly("new");
			}
		}
	}

	@Test
	void messagesThatAreMissedBeforeTheFirstDeliveryAreCounted() {
		try (TestCluster cluster = TestCluster.start(1, List.of(News.class), List.of(), false);
				Broadcast broadcast = new Broadcast(cluster.replicated(1, Messages.class), () -> 0)) {
			await().untilAsserted(() -> {
				broadcast.onMissed(1000);
				assertThat(broadcast.dropped()).isPositive();
			});
		}
	}

	@Test
	void messageThatHasWaitedTooLongIsDroppedAndCounted() {
		try (TestCluster cluster = TestCluster.start(1, List.of(News.class), List.of(), false)) {
			AtomicLong now = new AtomicLong(1000);
			List<String> received = new CopyOnWriteArrayList<>();
			Replicated<Messages> messages = cluster.replicated(1, Messages.class);
			messages.submit(new Send("other", 999, new JsonEvent("any", "before the start"))).join();
			try (Broadcast broadcast = new Broadcast(messages, now::get)) {
				broadcast.receive(JsonEvent.class, (event) -> received.add(event.json()));
				now.set(60_000);
				messages.submit(new Send("other", 29_000, new JsonEvent("any", "old"))).join();
				messages.submit(new Send("other", 31_000, new JsonEvent("any", "recent"))).join();
				await().until(() -> !received.isEmpty());
				assertThat(received).containsExactly("recent");
				assertThat(broadcast.dropped()).isEqualTo(1);
			}
		}
	}

}
