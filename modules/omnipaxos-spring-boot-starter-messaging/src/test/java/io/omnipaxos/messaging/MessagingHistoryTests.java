package io.omnipaxos.messaging;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.boot.test.internal.RandomFaults;
import io.omnipaxos.messaging.News.Headline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Each thread of each life of an instance is a sender, and numbers its events. */
@Tag("long")
@OmniPaxosTest(classes = News.class)
class MessagingHistoryTests {

	private final Map<News, String> lives = new ConcurrentHashMap<>();

	private final AtomicLong numbers = new AtomicLong();

	@Test
	void eventsArriveAtMostOnceInTheOrderOfTheirSender(TestCluster cluster) {
		RandomFaults.run(cluster, (node, random) -> {
			String life = this.lives.computeIfAbsent(node.getBean(News.class), (news) -> UUID.randomUUID().toString());
			node.publishEvent(new Headline(life + Thread.currentThread().getName(), this.numbers.incrementAndGet()));
		});
		for (long sender : cluster.running()) {
			Headline last = new Headline("last of " + sender, 0);
			cluster.context(sender).publishEvent(last);
			cluster.running()
				.forEach((node) -> await().until(() -> cluster.bean(node, News.class).received.contains(last)));
		}
		for (News life : this.lives.keySet()) {
			bySender(life).values().forEach((received) -> assertThat(received).isSorted().doesNotHaveDuplicates());
		}
		cluster.running().forEach((node) -> assertNoGaps(cluster.bean(node, News.class)));
	}

	/** Faults are shorter than a message may wait, so none between two others is lost. */
	private void assertNoGaps(News receiver) {
		Map<String, List<Long>> received = bySender(receiver);
		this.lives.forEach((origin, life) -> bySender(origin).forEach((sender, sent) -> {
			if (sender.startsWith(life) && received.containsKey(sender)) {
				assertThat(Collections.indexOfSubList(sent, received.get(sender))).isNotNegative();
			}
		}));
	}

	private static Map<String, List<Long>> bySender(News life) {
		return life.received.stream()
			.collect(Collectors.groupingBy(Headline::text, Collectors.mapping(Headline::number, Collectors.toList())));
	}

}
