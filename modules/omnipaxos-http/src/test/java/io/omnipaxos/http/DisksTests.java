package io.omnipaxos.http;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.file.FileNodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.omnipaxos.http.FoundInstance.PATIENCE;
import static io.omnipaxos.http.FoundInstance.SECRET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Instances with a disk each, which have another address at every start. */
@Tag("full")
class DisksTests {

	@TempDir
	Path disks;

	private final Map<Long, FoundInstance> running = new ConcurrentHashMap<>();

	private StreamSecurity security = SECRET;

	@AfterEach
	void killAll() {
		this.running.values().forEach(FoundInstance::kill);
		this.running.clear();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aMajorityOfTheDisksResumesAtNewAddresses(boolean secret) {
		this.security = secret ? SECRET : StreamSecurity.NONE;
		start(1, 2, 3);
		at(1).append("kept");
		LogEntry<String> first = at(1).first();
		assertThat(List.of(at(2).first(), at(3).first())).containsOnly(first);
		killAll();

		start(3);
		await().atMost(PATIENCE).until(at(3)::hasStarted);
		start(2);

		at(3).append("resumed");
		assertThat(List.of(at(2).first(), at(3).first())).containsOnly(first);
	}

	@Test
	void aClusterWithoutAnEntrySurvivesALostDisk() {
		start(1, 2, 3);
		await().atMost(PATIENCE).until(() -> this.running.values().stream().allMatch(DisksTests::hasLeader));
		killAll();

		start(1, 2, 4);

		awaitVoters(4, 1, 2, 4);
		at(4).append("first");
	}

	@Test
	void anOldDiskFollowsAlthoughAllVotersThatItKnowsAreGone() {
		start(1, 2, 3);
		at(3).append("before");
		kill(3);
		start(4, 5, 6);
		awaitReplaced(3);
		kill(1);
		awaitReplaced(1);
		kill(2);
		awaitVoters(4, 4, 5, 6);

		start(3);

		at(3).append("after");
		awaitVoters(3, 4, 5, 6);
	}

	@Test
	void nodesMoveToDiscoveryAndBackOneAtATime() {
		Map<NodeId, URI> nodes = LongStream.of(1, 2, 3)
			.boxed()
			.collect(Collectors.toMap(NodeId::new, (pid) -> newAddress()));
		LongStream.of(1, 2, 3).forEach((pid) -> this.running.put(pid, FoundInstance.numbered(pid, nodes, disk(pid))));
		at(1).append("numbered");
		for (long pid = 1; pid <= 3; pid++) {
			kill(pid);
			start(pid, nodes.get(new NodeId(pid)));
			at(pid).append("found");
		}
		for (long pid = 1; pid <= 3; pid++) {
			kill(pid);
			this.running.put(pid, FoundInstance.numbered(pid, nodes, disk(pid)));
			at(pid).append("numbered again");
		}

		awaitVoters(3, 1, 2, 3);
		assertThat(at(3).log().indexes().decided()).isGreaterThanOrEqualTo(7);
	}

	/** The storage tool leaves such a directory, with its node as the only voter. */
	@Test
	void aBackupRestoredForMemoryHandsOverAllVotesAndCannotReturnAlone() {
		new FileNodeData(this.disks.resolve("disk-1"), NodeIdentity.draw("omnipaxos", new NodeId(1), true)).close();
		URI address = newAddress();
		this.running.put(1L, FoundInstance.finding(1, address, disk(1), SECRET, () -> List.of(address), 1));
		at(1).append("restored");
		LogEntry<String> first = at(1).first();
		killAll();

		start(1);
		LongStream.of(2, 3).forEach((pid) -> start(pid, newAddress(), memory(pid)));
		LongStream.of(1, 2, 3).forEach((pid) -> awaitVoters(pid, 1, 2, 3));
		at(1).append("later");
		kill(1);
		start(4, newAddress(), memory(4));
		awaitVoters(4, 2, 3, 4);
		at(4).append("in memory");
		assertThat(List.of(at(2).first(), at(4).first())).containsOnly(first);
		killAll();

		start(1);
		assertThat(at(1).log().status().configuration().nodes()).hasSize(3);
	}

	/** Each restore begins another history, with node 1 as its only voter. */
	@Test
	void ofTwoDisksThatABackupWasRestoredToOnlyOneTakesWrites() {
		List<URI> both = List.of(newAddress(), newAddress());
		AtomicBoolean registered = new AtomicBoolean();
		for (long copy = 0; copy < 2; copy++) {
			URI own = both.get((int) copy);
			StorageFactory disk = new FileStorageFactory(this.disks.resolve("copy-" + copy), "omnipaxos", new NodeId(1),
					1 << 20);
			this.running.put(copy,
					FoundInstance.finding(1, own, disk, SECRET, () -> registered.get() ? both : List.of(own), 1));
			at(copy).append("restored");
		}
		at(0).append("ordered");

		registered.set(true);

		await().atMost(PATIENCE).until(at(1)::refusesWrites);
		at(0).append("taken");
	}

	private static StorageFactory memory(long pid) {
		return new MemoryStorageFactory("node-" + pid, 0);
	}

	private static boolean hasLeader(FoundInstance one) {
		return one.log().status().connectivity().leader() && one.log().status().promise().n() > 0;
	}

	/** Waits until the cluster can lose another voter. */
	private void awaitReplaced(long pid) {
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(this.running.values())
				.allSatisfy((one) -> assertThat(one.voters()).hasSize(3).doesNotContain(new NodeId(pid))));
	}

	private void awaitVoters(long pid, long... voters) {
		List<NodeId> expected = LongStream.of(voters).mapToObj(NodeId::new).toList();
		await().atMost(PATIENCE)
			.untilAsserted(() -> assertThat(at(pid).voters()).containsExactlyInAnyOrderElementsOf(expected));
	}

	private void start(long... pids) {
		LongStream.of(pids).forEach((pid) -> start(pid, newAddress()));
	}

	private void start(long pid, URI address) {
		start(pid, address, disk(pid));
	}

	private void start(long pid, URI address, StorageFactory storage) {
		this.running.put(pid, FoundInstance.finding(pid, address, storage, this.security,
				() -> this.running.values().stream().map(FoundInstance::address).toList(), 3));
	}

	private static URI newAddress() {
		return URI.create("http://127.0.0.1:" + FreePorts.take());
	}

	private StorageFactory disk(long pid) {
		return new FileStorageFactory(this.disks.resolve("disk-" + pid), "omnipaxos", new NodeId(pid), 1 << 20);
	}

	private FoundInstance at(long pid) {
		return this.running.get(pid);
	}

	private void kill(long pid) {
		this.running.remove(pid).kill();
	}

}
