package io.omnipaxos.autoconfigure.internal;

import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Conditional;

/**
 * Matches when the application is a node. Only the definitions of its beans show whether
 * one of them requires that.
 */
class OnNamedNodeCondition extends AnyNestedCondition {

	OnNamedNodeCondition() {
		super(ConfigurationPhase.REGISTER_BEAN);
	}

	@ConditionalOnProperty("omnipaxos.server.pid")
	static class ByPid {

	}

	@ConditionalOnProperty("omnipaxos.config-file")
	static class ByConfigFile {

	}

	@ConditionalOnProperty("omnipaxos.cluster.discovery")
	static class ByDiscovery {

	}

	@Conditional(OnRequiredNodeCondition.class)
	static class ByNeed {

	}

}
