package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Former;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;

/**
 * Binary format of a lineage. Data for logs that have continued in another configuration
 * without a restart come last, and are only written if there are any. So all other
 * lineages have the same format as in earlier versions.
 */
final class LineageFormat {

	private LineageFormat() {
	}

	static void write(ByteWriter out, Lineage lineage) {
		Membership latest = lineage.latest();
		out.writeLong(lineage.log());
		out.writeLong(lineage.since());
		out.writeByte((latest != null) ? 1 : 0);
		if (latest != null) {
			ConfigFormat.write(out, latest.configuration());
			ConfigFormat.writeTexts(out, latest.storages());
			if (latest.goesOn() || !latest.addresses().isEmpty() || !lineage.former().isEmpty()) {
				out.writeByte(latest.goesOn() ? 1 : 0);
				ConfigFormat.writeTexts(out, latest.addresses());
				out.writeLong(lineage.former().size());
				lineage.former().forEach((former) -> write(out, former));
			}
		}
	}

	static Lineage read(ByteReader in) {
		long log = in.readLong();
		long since = in.readLong();
		if (in.readByte() == 0) {
			return new Lineage(log, null, since);
		}
		ClusterConfig configuration = ConfigFormat.read(in);
		Map<NodeId, String> storages = ConfigFormat.readTexts(in);
		if (in.isAtEnd()) {
			return new Lineage(log, new Membership(configuration, storages), since);
		}
		boolean goesOn = in.readByte() == 1;
		Membership latest = new Membership(configuration, storages, ConfigFormat.readTexts(in), goesOn);
		int count = in.readInt();
		List<Former> former = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			former.add(readFormer(in));
		}
		return new Lineage(log, latest, since, former);
	}

	private static void write(ByteWriter out, Former former) {
		Membership membership = former.membership();
		ConfigFormat.write(out, membership.configuration());
		ConfigFormat.writeTexts(out, membership.storages());
		ConfigFormat.writeTexts(out, membership.addresses());
		out.writeByte(membership.goesOn() ? 1 : 0);
		out.writeLong(former.since());
		out.writeLong(former.end());
		BallotFormat.write(out, former.promise());
	}

	private static Former readFormer(ByteReader in) {
		ClusterConfig configuration = ConfigFormat.read(in);
		Map<NodeId, String> storages = ConfigFormat.readTexts(in);
		Map<NodeId, String> addresses = ConfigFormat.readTexts(in);
		Membership membership = new Membership(configuration, storages, addresses, in.readByte() == 1);
		return new Former(membership, in.readLong(), in.readLong(), BallotFormat.read(in));
	}

}
