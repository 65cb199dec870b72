package io.omnipaxos.http;

import java.net.URI;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.http.FoundInstance.PATIENCE;
import static io.omnipaxos.http.FoundInstance.SECRET;
import static io.omnipaxos.http.FoundInstance.TYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Node 3 gets no messages, and reaches a new instance before it continues alone. */
@Tag("full")
class EarlyConnectionTests {

	private final Map<Long, FoundInstance> running = new ConcurrentHashMap<>();

	@AfterEach
	void stop() {
		this.running.values().forEach(FoundInstance::kill);
	}

	@Test
	void aNodeWithMoreEntriesStopsAlthoughItWasNoVoter() {
		LongStream.of(1, 2, 3).forEach(this::start);
		this.running.values().forEach((instance) -> instance.append("first"));
		FoundInstance lone = this.running.get(3L);
		lone.closePort();
		FoundInstance added = start(4);
		added.append("lost");
		await().atMost(PATIENCE).until(() -> !added.voters().contains(lone.pid()));
		await().atMost(PATIENCE)
			.ignoreExceptions()
			.until(() -> lone.streams().connections().get(added.pid()).connected());

		await().atMost(PATIENCE).until(lone.node()::canContinueAlone);
		assertThat(lone.node().continueAlone()).succeedsWithin(PATIENCE);
		// Otherwise it would connect again, which also tells the other node.
		lone.openPort();

		await().atMost(PATIENCE)
			.untilAsserted(
					() -> assertThat(added.node().failure(TYPE.name())).isInstanceOf(LogDivergedException.class));
	}

	private FoundInstance start(long pid) {
		FoundInstance one = FoundInstance.finding(pid, URI.create("http://127.0.0.1:" + FreePorts.take()),
				new MemoryStorageFactory("data-" + pid, 0), SECRET,
				() -> this.running.values().stream().map(FoundInstance::address).toList(), 3);
		this.running.put(pid, one);
		return one;
	}

}
