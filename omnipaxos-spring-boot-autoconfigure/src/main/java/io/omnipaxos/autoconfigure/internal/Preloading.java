package io.omnipaxos.autoconfigure.internal;

import java.util.HashMap;
import java.util.Map;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorage;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;

import org.springframework.boot.autoconfigure.preinitialize.BackgroundPreinitializer;

/**
 * Loads the codecs and the protocol on Spring Boot's background thread, by describing a
 * small state and creating a replica that never runs. The main thread still checks the
 * types of the application, so their errors end the start as early as without this.
 */
final class Preloading implements BackgroundPreinitializer {

	@Override
	public void preinitialize() {
		StateType.of(Counts.class, Count.class);
		OmniPaxos.askingForReads(ClusterConfig.of(1, 1), ServerConfig.of(new NodeId(1)), new MemoryStorage(), "", true)
			.status();
	}

	static final class Counts {

		private final Map<String, Integer> counts = new HashMap<>();

	}

	record Count(String name) implements Command<Counts, Integer> {

		@Override
		public Integer applyTo(Counts state, Applied at) {
			return state.counts.merge(this.name, 1, Integer::sum);
		}

	}

}
