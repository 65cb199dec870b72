package io.omnipaxos.node.internal.members;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.PeerStorageIds;
import io.omnipaxos.core.storage.PeerStorageIds.Recognition;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The memory of a node whose logs are in two configurations. */
class PeerStoragesTests {

	private static final NodeId TWO = new NodeId(2);

	private static final NodeId THREE = new NodeId(3);

	private final List<Membership> memberships = List.of(
			new Membership(ClusterConfig.of(1, 1, 2, 3), Map.of(THREE, "named in the first")),
			new Membership(ClusterConfig.of(2, 1, 2, 3), Map.of()));

	private final PeerStorages storages = new PeerStorages(new MemoryStorageFactory("disk", 0), () -> this.memberships,
			() -> false);

	/**
	 * It was up to date when they met. It may return with an empty storage, and follow
	 * from the first configuration.
	 */
	@Test
	void aPeerIsKnownAgainInWhicheverConfigurationItWasMet() {
		this.storages.begin();
		this.storages.since(2).forEach((ids) -> ids.rememberPeer(TWO, "whole"));

		assertThat(this.storages.since(1)).extracting((ids) -> ids.peerStorageId(TWO))
			.containsExactly(Optional.empty(), Optional.of("whole"));
	}

	@Test
	void whatAPeerHadWhereItIsNoMoreDoesNotCount() {
		this.storages.begin();

		assertThat(this.storages.since(1)).extracting((ids) -> ids.peerStorageId(THREE))
			.containsExactly(Optional.of("named in the first"), Optional.empty());
		assertThat(this.storages.since(2)).extracting((ids) -> ids.peerStorageId(THREE))
			.containsExactly(Optional.empty());
		assertThat(this.storages.since(3)).isEmpty();
	}

	/** Until then, no node has made a promise, and a peer may get another storage. */
	@Test
	void onlyTheLastStorageCountsUntilTheConfigurationHasBegun() {
		for (PeerStorageIds ids : this.storages.since(2)) {
			ids.rememberPeer(TWO, "first");
			assertThat(ids.peerStorageId(TWO)).isEmpty();
			ids.rememberPeer(TWO, "second");
		}

		this.storages.begin();
		assertThat(this.storages.since(2)).extracting((ids) -> ids.peerStorageId(TWO))
			.containsExactly(Optional.of("second"));
	}

	/**
	 * Its information counts against one peer, but not before it is clear which of them
	 * is new.
	 */
	@ParameterizedTest
	@CsvSource({ "first, REPLACED", "other, KNOWN" })
	void aNodeThatHoldsNothingIsTheStrangerWhereAMajorityComesWithOtherStorages(String ofThree, Recognition ofTwo) {
		PeerStorages empty = stranger(new MemoryStorageFactory("disk", 0));
		List.of(TWO, THREE).forEach((peer) -> empty.rememberPeer(peer, "first"));

		assertThat(empty.recognise(TWO, "other")).isEqualTo(Recognition.DOUBTFUL);
		assertThat(empty.recognise(THREE, ofThree)).isEqualTo(Recognition.KNOWN);
		assertThat(empty.recognise(TWO, "other")).isEqualTo(ofTwo);
	}

	/**
	 * Otherwise, it would count against the last one alone, which would lose its vote.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 0, 1, 2, 3, 4 })
	void aStrangerThatEndsWhileItForgetsGoesOnWithThat(int writes) {
		MemoryStorageFactory disk = new MemoryStorageFactory("disk", 0);
		List.of(TWO, THREE).forEach((peer) -> disk.peersIn(1).rememberPeer(peer, "first"));
		PeerStorages ended = stranger(new EndingDisk(disk, writes));
		assertThat(ended.recognise(TWO, "other")).isEqualTo(Recognition.DOUBTFUL);
		Recognition last = null;
		try {
			last = ended.recognise(THREE, "other");
		}
		catch (StorageException ex) {
			assertThat(ex).hasMessage("The process has ended");
		}
		assertThat(last).isIn(null, Recognition.KNOWN);

		PeerStorages next = stranger(disk);
		assertThat(next.recognise(TWO, "other")).isNotEqualTo(Recognition.REPLACED);
		assertThat(next.recognise(THREE, "other")).isEqualTo(Recognition.KNOWN);
		assertThat(next.recognise(TWO, "other")).isEqualTo(Recognition.KNOWN);
	}

	@Test
	void noFlippedBitInTheMemoryOfAPeerTakesItsVote() {
		String actual = "0b7e6d52-91c4-4a3f-8e27-d5f10c9ab863";
		this.storages.begin();

		for (int bit = 0; bit < 8 * actual.length(); bit++) {
			byte[] stored = actual.getBytes(StandardCharsets.UTF_8);
			stored[bit / 8] ^= (byte) (1 << (bit % 8));
			this.storages.rememberPeer(TWO, new String(stored, StandardCharsets.UTF_8));

			assertThat(this.storages.recognise(TWO, actual)).as("bit %s", bit).isEqualTo(Recognition.KNOWN);
			assertThat(this.storages.peerStorageId(TWO)).hasValue(actual);
		}
	}

	@ParameterizedTest
	@CsvSource({ "0b7e6d52-91c4-4a3f-8e27-d5f10c9ab863, 7c1f90ae-35d8-4b62-9a04-e8b37f26c5d1",
			"disk-of-node-2-generation-1, disk-of-node-2-generation-2",
			"00000000-0000-0000-0000-000000000001, 00000000-0000-0000-0000-000000000002" })
	void anotherStorageIsNotTakenForDamage(String before, String now) {
		this.storages.begin();
		this.storages.rememberPeer(TWO, before);

		assertThat(this.storages.recognise(TWO, now)).isEqualTo(Recognition.REPLACED);
		assertThat(this.storages.peerStorageId(TWO)).hasValue(before);
	}

	private static PeerStorages stranger(StorageFactory disk) {
		PeerStorages empty = new PeerStorages(disk,
				() -> List.of(new Membership(ClusterConfig.of(1, 1, 2, 3), Map.of())), () -> true);
		empty.begin();
		return empty;
	}

	/** Remembers a limited number of further peers. */
	private static final class EndingDisk extends StorageFactoryDecorator {

		private int left;

		EndingDisk(StorageFactory disk, int left) {
			super(disk);
			this.left = left;
		}

		@Override
		public PeerStorageIds peersIn(int configurationId) {
			PeerStorageIds peers = super.peersIn(configurationId);
			return new PeerStorageIds() {

				@Override
				public Optional<String> peerStorageId(NodeId peer) {
					return peers.peerStorageId(peer);
				}

				@Override
				public void rememberPeer(NodeId peer, String storageId) {
					if (EndingDisk.this.left-- == 0) {
						throw new StorageException("The process has ended", null);
					}
					peers.rememberPeer(peer, storageId);
				}

			};
		}

	}

}
