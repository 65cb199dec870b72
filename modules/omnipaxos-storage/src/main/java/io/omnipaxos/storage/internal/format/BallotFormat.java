package io.omnipaxos.storage.internal.format;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.NodeId;

/** Binary format of a ballot. */
final class BallotFormat {

	private BallotFormat() {
	}

	static void write(ByteWriter out, Ballot ballot) {
		out.writeLong(ballot.configurationId());
		out.writeLong(ballot.n());
		out.writeLong(ballot.priority());
		out.writeLong(ballot.pid().value());
	}

	static Ballot read(ByteReader in) {
		return new Ballot(in.readInt(), in.readLong(), in.readInt(), new NodeId(in.readLong()));
	}

}
