package io.omnipaxos.http;

import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.http.FoundInstance.PATIENCE;
import static io.omnipaxos.http.FoundInstance.SECRET;
import static io.omnipaxos.http.FoundInstance.TYPE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Node 3 is cut off and continues alone. Then it meets the others again. */
@Tag("long")
@ParameterizedClass
@ValueSource(booleans = { true, false })
class TwoBranchesTests {

	private final Map<NodeId, URI> addresses = new HashMap<>();

	private final Map<Long, FoundInstance> running = new HashMap<>();

	/** Whether the nodes find each other, or have fixed IDs. */
	@Parameter
	boolean finding;

	@BeforeEach
	void cutOffNode3() {
		TestNode.freePorts(1, 2, 3)
			.forEach((pid, port) -> this.addresses.put(pid, URI.create("http://127.0.0.1:" + port)));
		LongStream.of(1, 2, 3).forEach(this::start);
		this.running.values().forEach((instance) -> instance.append("first"));
		instance(3).closePort();
		instance(2).append("lost");
	}

	@AfterEach
	void stop() {
		this.running.values().forEach(FoundInstance::kill);
	}

	@Test
	void aMajorityThatReturnsStops() {
		List.of(1L, 2L).forEach((pid) -> instance(pid).closePort());
		continueAlone(3);

		this.running.values().forEach(FoundInstance::openPort);

		awaitStop(2);
		instance(3).append("kept");
	}

	/** Both have the same configuration ID then. */
	@Test
	void ofTwoNodesThatHaveContinuedAloneOneStops() {
		this.running.remove(1L).kill();
		instance(2).closePort();
		continueAlone(2);
		continueAlone(3);

		this.running.values().forEach(FoundInstance::openPort);

		awaitStop(2);
		instance(3).append("kept");
	}

	private void continueAlone(long pid) {
		await().atMost(PATIENCE).until(instance(pid).node()::canContinueAlone);
		assertThat(instance(pid).node().continueAlone()).succeedsWithin(PATIENCE);
		instance(pid).append("of " + pid);
	}

	private void awaitStop(long pid) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(instance(pid).node().failure(TYPE.name()))
				.isInstanceOf(LogDivergedException.class));
	}

	private void start(long pid) {
		MemoryStorageFactory storage = new MemoryStorageFactory("data-" + pid, 0);
		this.running.put(pid, this.finding ? FoundInstance.finding(pid, this.addresses.get(new NodeId(pid)), storage,
				SECRET, this.addresses::values, 3) : FoundInstance.numbered(pid, this.addresses, storage));
	}

	private FoundInstance instance(long pid) {
		return this.running.get(pid);
	}

}
