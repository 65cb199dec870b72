package com.example.ownnetwork;

import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.Notice;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;

/** Three replicas of the protocol, with a queue as their network. */
public final class OwnNetwork {

	private OwnNetwork() {
	}

	public static void main(String[] args) {
		ClusterConfig cluster = ClusterConfig.of(1, 1, 2, 3);
		Queue<Envelope> network = new ArrayDeque<>();
		Map<NodeId, Replica> replicas = new TreeMap<>();
		cluster.nodes().forEach((pid) -> replicas.put(pid, new Replica(cluster, pid, network::add)));

		Payload entry = Payload.of("answer=42".getBytes(StandardCharsets.UTF_8));
		replicas.get(new NodeId(1)).handle((core) -> core.append(entry));
		for (int tick = 0; tick < 200; tick++) {
			replicas.values().forEach((replica) -> replica.handle(OmniPaxos::tick));
			while (!network.isEmpty()) {
				Envelope message = network.remove();
				replicas.get(message.to()).handle((core) -> core.onMessage(message));
			}
		}
	}

	private static final class Replica {

		private final Storage storage = new MemoryStorageFactory().open("log");

		private final NodeId pid;

		private final Consumer<Envelope> network;

		private final OmniPaxos core;

		Replica(ClusterConfig cluster, NodeId pid, Consumer<Envelope> network) {
			this.pid = pid;
			this.network = network;
			this.core = new OmniPaxos(cluster, ServerConfig.of(pid), this.storage, null);
			carryOutEffects();
		}

		void handle(Consumer<OmniPaxos> input) {
			input.accept(this.core);
			carryOutEffects();
		}

		private void carryOutEffects() {
			do {
				Effects effects = this.core.drain();
				effects.messages().forEach(this.network);
				effects.readings().forEach((reading) -> reading.read(this.storage).ifPresent(this.network));
				effects.notices().forEach(this::print);
				this.storage.write(effects.writes());
				this.core.written();
			}
			while (this.core.hasEffects());
		}

		private void print(Notice notice) {
			if (notice instanceof Notice.Decided decided) {
				for (Entry entry : decided.entries()) {
					if (entry instanceof Entry.Command command) {
						System.out.println(this.pid + " has decided " + command.payload().asText());
					}
				}
			}
		}

	}

}
