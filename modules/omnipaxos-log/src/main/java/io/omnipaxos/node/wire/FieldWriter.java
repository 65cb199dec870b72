package io.omnipaxos.node.wire;

import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.Fields;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Former;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/** Writes the fields of a message in the format of {@link ValueReader}. */
final class FieldWriter implements Fields {

	private final CborWriter out;

	FieldWriter(CborWriter out) {
		this.out = out;
	}

	@Override
	public FieldWriter number(String name, long value) {
		this.out.name(name).number(value);
		return this;
	}

	@Override
	public FieldWriter mark(String name, long value) {
		return number(name, value);
	}

	@Override
	public FieldWriter node(String name, NodeId value) {
		return number(name, value.value());
	}

	@Override
	public FieldWriter flag(String name, boolean value) {
		this.out.name(name).flag(value);
		return this;
	}

	@Override
	public FieldWriter text(String name, String text) {
		this.out.name(name).text(text);
		return this;
	}

	@Override
	public FieldWriter bytes(String name, Payload bytes) {
		this.out.name(name).bytes(bytes.array());
		return this;
	}

	@Override
	public FieldWriter ballot(String name, Ballot ballot) {
		this.out.name(name);
		write(ballot);
		return this;
	}

	@Override
	public FieldWriter position(String name, LogPosition position) {
		this.out.name(name);
		this.out.startArray(3);
		write(position.acceptedRound());
		this.out.number(position.acceptedIndex());
		this.out.number(position.decidedIndex());
		this.out.endArray();
		return this;
	}

	@Override
	public FieldWriter snapshot(String name, @Nullable SnapshotId snapshot) {
		if (snapshot != null) {
			this.out.name(name);
			this.out.startArray(2);
			this.out.number(snapshot.base());
			this.out.number(snapshot.index());
			this.out.endArray();
		}
		return this;
	}

	@Override
	public FieldWriter sessions(String name, @Nullable SessionTable sessions) {
		if (sessions != null) {
			this.out.name(name);
			this.out.startArray(sessions.last().size());
			for (ProposalId id : sessions.last()) {
				this.out.startArray(3);
				writeIdOf(id);
				this.out.endArray();
			}
			this.out.endArray();
		}
		return this;
	}

	@Override
	public FieldWriter entries(List<Entry> entries) {
		this.out.name("entries").startArray();
		int first = 0;
		while (first < entries.size()) {
			int end = endOfRun(entries, first);
			this.out.startArray(3 + end - first);
			writeIdOf(entries.get(first).id());
			for (Entry entry : entries.subList(first, end)) {
				writeContent(entry);
			}
			this.out.endArray();
			first = end;
		}
		this.out.endArray();
		return this;
	}

	private static int endOfRun(List<Entry> entries, int first) {
		ProposalId last = entries.get(first).id();
		int end = first + 1;
		while (end < entries.size() && isNext(last, entries.get(end).id())) {
			last = entries.get(end).id();
			end++;
		}
		return end;
	}

	private static boolean isNext(ProposalId last, ProposalId id) {
		return id.seq() == last.seq() + 1 && id.session() == last.session() && id.pid().equals(last.pid());
	}

	private void writeIdOf(ProposalId id) {
		this.out.number(id.pid().value());
		this.out.number(id.session());
		this.out.number(id.seq());
	}

	private void writeContent(Entry entry) {
		switch (entry) {
			case Entry.Command command -> this.out.bytes(command.payload().array());
			case Entry.StopSign stopSign -> writeContent(stopSign);
		}
	}

	private void writeContent(Entry.StopSign stopSign) {
		this.out.startObject();
		writeFields(stopSign.membership());
		bytes("metadata", stopSign.metadata());
		this.out.endObject();
	}

	/** Leaves out an unknown value. */
	@Override
	public FieldWriter lineage(String name, Lineage lineage) {
		Membership latest = lineage.latest();
		this.out.name(name).startObject();
		number("identity", lineage.log());
		if (latest != null) {
			number("since", lineage.since());
			this.out.name("latest").startObject();
			writeFields(latest);
			this.out.endObject();
		}
		if (!lineage.former().isEmpty()) {
			this.out.name("former").startArray();
			lineage.former().forEach(this::write);
			this.out.endArray();
		}
		this.out.endObject();
		return this;
	}

	private void write(Former former) {
		this.out.startObject();
		writeFields(former.membership());
		number("since", former.since());
		number("end", former.end());
		ballot("promise", former.promise());
		this.out.endObject();
	}

	private void writeFields(Membership membership) {
		ClusterConfig next = membership.configuration();
		number("configuration", next.configurationId());
		this.out.name("nodes").startArray();
		for (NodeId node : next.nodes()) {
			this.out.number(node.value());
		}
		this.out.endArray();
		FlexibleQuorum quorum = next.flexibleQuorum();
		if (quorum != null) {
			this.out.name("quorum").startArray();
			this.out.number(quorum.readQuorumSize());
			this.out.number(quorum.writeQuorumSize());
			this.out.endArray();
		}
		texts("storages", membership.storages());
		texts("addresses", membership.addresses());
		if (membership.goesOn()) {
			flag("goesOn", true);
		}
	}

	/** Leaves out an empty value. */
	private void texts(String name, Map<NodeId, String> texts) {
		if (!texts.isEmpty()) {
			this.out.name(name).startArray();
			texts.forEach((node, text) -> {
				this.out.startArray(2);
				this.out.number(node.value());
				this.out.text(text);
				this.out.endArray();
			});
			this.out.endArray();
		}
	}

	private void write(Ballot ballot) {
		this.out.startArray(4);
		this.out.number(ballot.configurationId());
		this.out.number(ballot.n());
		this.out.number(ballot.priority());
		this.out.number(ballot.pid().value());
		this.out.endArray();
	}

}
