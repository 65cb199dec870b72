package io.omnipaxos.test.internal.storage;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.LongStream;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Former;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/** Sample data for storages. */
public final class StorageSamples {

	private static final long PROPOSER = 7;

	private StorageSamples() {
	}

	/** Returns a ballot of number {@code n}. */
	public static Ballot ballot(long n) {
		return new Ballot(1, n, 3, new NodeId(2));
	}

	/** Returns a command that differs from those with other numbers. */
	public static Entry command(long number) {
		return command(number, Payload.ofText("entry " + number));
	}

	/** Returns a command with the given content. */
	public static Entry command(long number, Payload content) {
		return new Entry.Command(new ProposalId(new NodeId(PROPOSER), 1, number + 1), content);
	}

	/** Returns the commands of the numbers {@code [from, to)}. */
	public static List<Entry> commands(long from, long to) {
		return LongStream.range(from, to).mapToObj(StorageSamples::command).toList();
	}

	/** Returns a configuration with flexible quorums. */
	public static ClusterConfig configuration(int id) {
		return new ClusterConfig(id, nodes(2, 5, 900_000_000_000L), new FlexibleQuorum(3, 2));
	}

	/** Returns a stop-sign with metadata, quorums and storages. */
	public static Entry stopSign(long number) {
		return new Entry.StopSign(new ProposalId(new NodeId(PROPOSER), 1, number + 1), configuration(2),
				Payload.ofText("moving house"), Map.of(new NodeId(2), "disk-2", new NodeId(5), "disk-5"));
	}

	/** Returns the lineage of a log that has reached a configuration. */
	public static Lineage lineage(long log, int configurationId) {
		return new Lineage(log, new Membership(configuration(configurationId), Map.of(new NodeId(5), "disk-5")), 3);
	}

	/** Returns a stop-sign after which the log continues without a restart. */
	public static Entry goingOn(long number) {
		return new Entry.StopSign(new ProposalId(new NodeId(PROPOSER), 1, number + 1), goingOn(), Payload.EMPTY);
	}

	private static Membership goingOn() {
		return new Membership(configuration(4), Map.of(new NodeId(5), "disk-5"),
				Map.of(new NodeId(2), "http://kv-2:8080"), true);
	}

	/** Returns the lineage of a log that has continued twice without a restart. */
	public static Lineage lineageGoingOn(long log) {
		return new Lineage(log, goingOn(), 9,
				List.of(new Former(new Membership(configuration(2), Map.of()), 0, 3, ballot(4)),
						new Former(new Membership(configuration(3), Map.of(new NodeId(2), "disk-2"), Map.of(), true), 3,
								9, ballot(5))));
	}

	/** Returns a stop-sign without optional data. */
	public static Entry plainStopSign(long number) {
		return new Entry.StopSign(new ProposalId(new NodeId(PROPOSER), 1, number + 1),
				new ClusterConfig(2, nodes(1), null), Payload.EMPTY);
	}

	/** Returns a session table in which every pid's last proposal is {@code seq}. */
	public static SessionTable sessions(long seq, long... pids) {
		return SessionTable.of(nodes(pids).stream().map((pid) -> new ProposalId(pid, 4, seq)).toList());
	}

	/** Returns pseudo-random bytes, which are the same for the same arguments. */
	public static Payload bytes(int size, long seed) {
		byte[] bytes = new byte[size];
		new Random(seed).nextBytes(bytes);
		return Payload.of(bytes);
	}

	private static List<NodeId> nodes(long... pids) {
		return Arrays.stream(pids).mapToObj(NodeId::new).toList();
	}

}
