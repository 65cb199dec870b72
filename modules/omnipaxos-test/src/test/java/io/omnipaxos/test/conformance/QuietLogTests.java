package io.omnipaxos.test.conformance;

import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.ElectionMessage.HeartbeatRequest;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.MemoryStorage;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * If nothing happens, the protocol returns how long its owner may sleep without missing
 * anything.
 */
class QuietLogTests {

	private static final int ROUND = 50;

	private final Map<NodeId, OmniPaxos> replicas = new LinkedHashMap<>();

	private final Queue<Envelope> underWay = new ArrayDeque<>();

	QuietLogTests() {
		for (long pid = 1; pid <= 3; pid++) {
			ServerConfig server = ServerConfig.of(new NodeId(pid)).withElectionTickTimeout(ROUND);
			this.replicas.put(server.pid(),
					new OmniPaxos(ClusterConfig.of(1, 1, 2, 3), server, new MemoryStorage(), null));
		}
		this.replicas.values().forEach(this::drain);
		deliver();
		for (int tick = 0; tick < 10 * ROUND; tick++) {
			this.replicas.values().forEach(this::tick);
			deliver();
		}
	}

	@Test
	void ticksBeforeTheOneThatIsDueLeadToNothing() {
		for (OmniPaxos replica : this.replicas.values()) {
			int due = replica.ticksUntilDue();
			assertThat(due).isEqualTo(ROUND);
			for (int tick = 1; tick < due; tick++) {
				tick(replica);
				assertThat(this.underWay).isEmpty();
			}
			tick(replica);
			assertThat(this.underWay).hasSize(2).allMatch((sent) -> sent.message() instanceof HeartbeatRequest);
			deliver();
		}
	}

	@Test
	void everyTickIsDueWhileAnEntryIsUndecided() {
		OmniPaxos leader = this.replicas.values()
			.stream()
			.filter((replica) -> replica.status().role().leads())
			.findFirst()
			.orElseThrow();
		leader.append(Payload.ofText("entry"));
		drain(leader);
		assertThat(leader.ticksUntilDue()).isEqualTo(1);

		deliver();
		assertThat(leader.ticksUntilDue()).isEqualTo(ROUND);
	}

	private void tick(OmniPaxos replica) {
		replica.tick();
		drain(replica);
	}

	private void drain(OmniPaxos replica) {
		do {
			Effects effects = replica.drain();
			this.underWay.addAll(effects.messages());
			replica.written();
		}
		while (replica.hasEffects());
	}

	private void deliver() {
		while (!this.underWay.isEmpty()) {
			Envelope next = this.underWay.remove();
			OmniPaxos receiver = this.replicas.get(next.to());
			receiver.onMessage(next);
			drain(receiver);
		}
	}

}
