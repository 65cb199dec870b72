package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import org.jspecify.annotations.Nullable;

/** Binary format of a configuration. */
final class ConfigFormat {

	private ConfigFormat() {
	}

	static void write(ByteWriter out, ClusterConfig config) {
		out.writeLong(config.configurationId());
		out.writeLong(config.nodes().size());
		config.nodes().forEach((node) -> out.writeLong(node.value()));
		FlexibleQuorum quorum = config.flexibleQuorum();
		out.writeLong((quorum != null) ? quorum.readQuorumSize() : 0);
		out.writeLong((quorum != null) ? quorum.writeQuorumSize() : 0);
	}

	static ClusterConfig read(ByteReader in) {
		int configurationId = in.readInt();
		int count = in.readInt();
		List<NodeId> nodes = new ArrayList<>(count);
		for (int i = 0; i < count; i++) {
			nodes.add(new NodeId(in.readLong()));
		}
		return new ClusterConfig(configurationId, nodes, quorum(in.readInt(), in.readInt()));
	}

	static void writeTexts(ByteWriter out, Map<NodeId, String> texts) {
		out.writeLong(texts.size());
		texts.forEach((node, text) -> {
			out.writeLong(node.value());
			out.writePayload(Payload.ofText(text));
		});
	}

	static Map<NodeId, String> readTexts(ByteReader in) {
		int count = in.readInt();
		Map<NodeId, String> texts = new HashMap<>();
		for (int i = 0; i < count; i++) {
			texts.put(new NodeId(in.readLong()), in.readPayload().asText());
		}
		return texts;
	}

	private static @Nullable FlexibleQuorum quorum(int read, int write) {
		return (read > 0) ? new FlexibleQuorum(read, write) : null;
	}

}
