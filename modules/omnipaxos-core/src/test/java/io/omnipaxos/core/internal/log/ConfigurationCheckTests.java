package io.omnipaxos.core.internal.log;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.CatchUpMessage.DecidedPiece;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.Append;
import io.omnipaxos.core.storage.StorageOp.SetDecided;
import io.omnipaxos.core.storage.StorageOp.SetPromise;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import io.omnipaxos.core.storage.StoredState;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A log can only be opened with the nodes and quorums with which it was used. */
class ConfigurationCheckTests {

	private static final ClusterConfig THREE = ClusterConfig.of(2, 1, 2, 3);

	private static final SetPromise PROMISE = new SetPromise(new Ballot(2, 7, 0, new NodeId(3)));

	private static final Entry ENTRY = new Entry.Command(new ProposalId(new NodeId(3), 1, 1), Payload.ofText("entry"));

	private final MemoryStorage storage = new MemoryStorage();

	static Stream<ClusterConfig> others() {
		return Stream.of(ClusterConfig.of(2, 1), ClusterConfig.of(2, 1, 2, 3, 4, 5), ClusterConfig.of(2, 1, 2, 4),
				quorums(THREE, 3, 2), ClusterConfig.of(1, 1, 2, 3));
	}

	static Stream<ClusterConfig> otherSpellings() {
		return Stream.of(THREE, ClusterConfig.of(2, 3, 1, 2), quorums(THREE, 2, 2));
	}

	@Test
	void aLogRecordsItsConfigurationWithTheFirstWrite() {
		OmniPaxos replica = start(THREE);

		assertThat(replica.drain().writes()).containsExactly(new StartSession(1, THREE));
	}

	@ParameterizedTest
	@MethodSource("others")
	void aLogInUseIsRefusedToOtherNodesQuorumsAndIds(ClusterConfig other) {
		write(new StartSession(1, THREE), PROMISE);

		assertThatExceptionOfType(StorageConfigurationException.class).isThrownBy(() -> start(other))
			.withMessageContaining("belongs to configuration 2 of {1, 2, 3} and must not be opened in " + other)
			.satisfies((ex) -> {
				assertThat(ex.found()).isEqualTo(THREE.toString());
				assertThat(ex.expected()).isEqualTo(other.toString());
			});
		assertThat(recordedBy(THREE)).isEqualTo(THREE);
	}

	@ParameterizedTest
	@MethodSource("otherSpellings")
	void theSameConfigurationMayBeWrittenInAnotherWay(ClusterConfig spelling) {
		write(new StartSession(1, THREE), PROMISE);

		assertThat(recordedBy(spelling)).isEqualTo(spelling);
		assertThat(recordedBy(THREE)).isEqualTo(THREE);
	}

	@Test
	void quorumsOfTheirOwnAreRefusedToMajorities() {
		write(new StartSession(1, quorums(THREE, 3, 2)), PROMISE);

		assertThatExceptionOfType(StorageConfigurationException.class).isThrownBy(() -> start(THREE))
			.withMessageContaining("belongs to configuration 2 of {1, 2, 3}, quorums 3/2 and");
	}

	@Test
	void whatANodeAloneDecidedIsNotLostToAClusterOfThree() {
		SingleReplica alone = new SingleReplica(ClusterConfig.of(1, 1));
		alone.tick(20);
		alone.replica().append(Payload.ofText("one"));
		alone.settle();
		assertThat(alone.replica().indexes().decided()).isOne();

		assertThatExceptionOfType(StorageConfigurationException.class)
			.isThrownBy(
					() -> new OmniPaxos(ClusterConfig.of(1, 1, 2, 3), SingleReplica.settings(), alone.storage, null))
			.withMessageContaining("belongs to configuration 1 of {1}");
	}

	/**
	 * All storages have to store it. Otherwise, it is unknown which quorums have decided.
	 */
	@Test
	void aStorageThatKeepsNoConfigurationIsRefused() {
		write(PROMISE);

		assertThatExceptionOfType(StorageConfigurationException.class).isThrownBy(() -> start(THREE))
			.withMessageContaining("belongs to one that its storage has not kept and must not be opened in " + THREE);
	}

	@ParameterizedTest
	@MethodSource("others")
	void aNodeThatPromisedNothingMayBeCorrected(ClusterConfig other) {
		assertThat(recordedBy(other)).isEqualTo(other);

		assertThat(recordedBy(THREE)).isEqualTo(THREE);
		assertThat(this.storage.load().session()).isEqualTo(2);
	}

	@Test
	void aLogThatHasEndedGoesOnInTheConfigurationThatItNamesOrALaterOne() {
		ClusterConfig next = ClusterConfig.of(3, 1, 2, 4);
		ProposalId id = new ProposalId(new NodeId(3), 1, 1);
		Entry stopSign = new Entry.StopSign(id, next, Payload.EMPTY);
		write(new StartSession(1, THREE), PROMISE, new Append(0, List.of(stopSign)),
				new SetDecided(1, SessionTable.of(List.of(id))));

		for (ClusterConfig other : List.of(ClusterConfig.of(3, 1, 2, 3), ClusterConfig.of(1, 1, 2, 3),
				ClusterConfig.of(2, 1, 2, 4))) {
			assertThatExceptionOfType(StorageConfigurationException.class).isThrownBy(() -> start(other))
				.withMessageContaining("belongs to " + next);
		}
		for (ClusterConfig possible : List.of(THREE, next, ClusterConfig.of(4, 1, 5))) {
			assertThat(recordedBy(possible)).as("before it promises anything there").isEqualTo(THREE);
		}
	}

	/**
	 * Settings only count if the log does not name the members, or if they name a later
	 * configuration than the log has reached, for which the node then waits. "Others" are
	 * settings with nodes that the log never had.
	 */
	@ParameterizedTest
	@CsvSource(textBlock = """
			took part in, log names, by itself, settings, others, is in
			1,            0,         false,     1,        false,  1
			1,            0,         false,     2,        true,   2
			1,            2,         false,     1,        true,   1
			1,            2,         false,     2,        true,   2
			1,            2,         false,     3,        true,   3
			1,            2,         true,      1,        true,   2
			1,            2,         true,      2,        true,   2
			1,            2,         true,      3,        true,   3
			2,            2,         false,     1,        true,   2
			2,            2,         false,     2,        true,   2
			3,            2,         false,     1,        true,   3
			""", useHeadersInDisplayName = true)
	void onceItsMembersHaveChangedTheLogSaysWhoTheyAre(int tookPartIn, int named, boolean byItself, int settings,
			boolean others, int isIn) {
		Entry last = (named > 0) ? new Entry.StopSign(ENTRY.id(),
				new Membership(members(named), Map.of(), Map.of(), byItself), Payload.EMPTY) : ENTRY;
		Lineage lineage = new Lineage(7, (last instanceof Entry.StopSign end) ? end.membership() : null, named);
		write(new StartSession(1, members(tookPartIn)), new SetPromise(new Ballot(tookPartIn, 7, 0, new NodeId(3))),
				new Append(0, List.of(last)), new SetDecided(1, SessionTable.of(List.of(last.id())), lineage));
		ClusterConfig told = others ? ClusterConfig.of(settings, 1, 8, 9) : members(settings);

		assertThat(start(told).status().configuration())
			.isEqualTo((isIn > Math.max(tookPartIn, named)) ? told : members(isIn));
	}

	private static ClusterConfig members(int configurationId) {
		return ClusterConfig.of(configurationId, 1, 2, 3 + configurationId);
	}

	@Test
	void aLogThatWasUsedBeforeIsNotTakenForNew() {
		write(new StartSession(1, THREE), PROMISE, new Append(0, List.of(ENTRY)));
		ServerConfig mistaken = SingleReplica.settings().withFirstConfigurationId(3);

		assertThatExceptionOfType(StorageConfigurationException.class)
			.isThrownBy(() -> new OmniPaxos(ClusterConfig.of(3, 1, 2, 3), mistaken, this.storage, null))
			.withMessageContaining("must not be opened in configuration 3 of {1, 2, 3} as a new log");
		assertThat(new OmniPaxos(THREE, mistaken, this.storage, null).status().begun()).isTrue();
	}

	/** It was used in a test, before its actual first configuration was known. */
	@Test
	void anEmptyLogThatNoQuorumCanHaveBegunBindsNoNode() {
		write(new StartSession(1, THREE), PROMISE);

		for (ClusterConfig real : List.of(ClusterConfig.of(2, 1, 2, 4), ClusterConfig.of(3, 1, 3, 4, 5))) {
			ServerConfig begins = SingleReplica.settings().withFirstConfigurationId(real.configurationId());
			assertThat(new OmniPaxos(real, begins, this.storage, null).status().promise()).isEqualTo(Ballot.NONE);
		}
		ServerConfig begins = SingleReplica.settings().withFirstConfigurationId(2);
		assertThatExceptionOfType(StorageConfigurationException.class).as("nodes 2 and 3 may have begun it")
			.isThrownBy(() -> new OmniPaxos(ClusterConfig.of(2, 1, 4, 5), begins, this.storage, null));
	}

	/** No node in the configuration of its stop-sign has the log. */
	@Test
	void aLogMaySkipAConfigurationThatItsNewNodesHaveNotBegun() {
		ProposalId id = new ProposalId(new NodeId(3), 1, 1);
		Entry stopSign = new Entry.StopSign(id, ClusterConfig.of(3, 3, 4, 5), Payload.EMPTY);
		write(new StartSession(1, THREE), PROMISE, new Append(0, List.of(stopSign)),
				new SetDecided(1, SessionTable.of(List.of(id))));
		ServerConfig begins = SingleReplica.settings().withFirstConfigurationId(4);

		assertThat(new OmniPaxos(ClusterConfig.of(4, 1, 2, 4, 5), begins, this.storage, null).status().begun())
			.isTrue();
		assertThatExceptionOfType(StorageConfigurationException.class).as("nodes 3 and 5 may have begun it")
			.isThrownBy(() -> new OmniPaxos(ClusterConfig.of(4, 1, 2, 4), begins, this.storage, null));
	}

	/** Every decision of its quorum would have needed this node. */
	@Test
	void aLogThatCannotHaveEndedWithoutItsNodeDoesNotGoOn() {
		write(new StartSession(1, ClusterConfig.of(1, 1)), new SetPromise(new Ballot(1, 1, 0, SingleReplica.SELF)),
				new Append(0, List.of(ENTRY)));

		assertThatExceptionOfType(StorageConfigurationException.class).isThrownBy(() -> start(THREE))
			.withMessageContaining("belongs to configuration 1 of {1}");
	}

	/**
	 * It has learned decided entries there, which its previous promises may not cover.
	 */
	@Test
	void aNodeThatHasTakenSomethingInAConfigurationDoesNotGoBack() {
		write(new StartSession(1, THREE), PROMISE);
		ClusterConfig later = ClusterConfig.of(3, 1, 2, 3);
		Entry stopSign = new Entry.StopSign(new ProposalId(new NodeId(3), 1, 1), later, Payload.EMPTY);
		OmniPaxos replica = start(later);
		this.storage.write(replica.drain().writes());
		replica.written();

		replica.onMessage(new Envelope(new NodeId(2), SingleReplica.SELF, 3,
				new DecidedPiece(Ballot.NONE, 0, List.of(stopSign), 1)));
		this.storage.write(replica.drain().writes());

		for (ClusterConfig settings : List.of(THREE, later)) {
			assertThat(start(settings).status().configuration()).isEqualTo(later);
			assertThat(start(settings).status().begun()).isTrue();
		}
	}

	/** A new node may have fetched everything before there is a leader. */
	@Test
	void aNodeThatTriesOtherSettingsMayComeBackThoughItNeverPromised() {
		ProposalId id = new ProposalId(new NodeId(3), 1, 1);
		Entry stopSign = new Entry.StopSign(id, THREE, Payload.EMPTY);
		write(new StartSession(1, THREE), new Append(0, List.of(stopSign)),
				new SetDecided(1, SessionTable.of(List.of(id))));

		assertThat(recordedBy(ClusterConfig.of(3, 1, 2, 3))).isEqualTo(THREE);
		assertThat(recordedBy(THREE)).isEqualTo(THREE);
	}

	/** The node was not running when the others learned how the configuration ended. */
	@Test
	void aLogOfWhichNoEndIsKnownMayWaitInALaterConfigurationAndGoBack() {
		write(new StartSession(1, THREE), PROMISE);
		ClusterConfig later = ClusterConfig.of(3, 1, 2, 3);

		OmniPaxos waiting = start(later);
		assertThat(waiting.status().begun()).isFalse();
		assertThat(recordedBy(later)).isEqualTo(THREE);

		assertThat(recordedBy(THREE)).isEqualTo(THREE);
		assertThat(start(THREE).status().begun()).isTrue();
	}

	private void write(StorageOp... ops) {
		this.storage.write(List.of(ops));
	}

	private OmniPaxos start(ClusterConfig cluster) {
		return new OmniPaxos(cluster, SingleReplica.settings(), this.storage, null);
	}

	/** Starts a replica, and returns the stored configuration after its first write. */
	private ClusterConfig recordedBy(ClusterConfig cluster) {
		StoredState before = this.storage.load();
		this.storage.write(start(cluster).drain().writes());
		StoredState after = this.storage.load();
		assertThat(after.promise()).isEqualTo(before.promise());
		return after.configuration();
	}

	private static ClusterConfig quorums(ClusterConfig of, int read, int write) {
		return new ClusterConfig(of.configurationId(), of.nodes(), new FlexibleQuorum(read, write));
	}

}
