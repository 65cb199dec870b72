package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Objects;

import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * Matches when a starter, or a bean of the application, can't work without a node.
 */
class OnRequiredNodeCondition extends SpringBootCondition {

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		List<String> logs = StarterLogs.names(context.getClassLoader());
		if (!logs.isEmpty()) {
			return ConditionOutcome.match(
					ConditionMessage.forCondition("Required OmniPaxos node").because("starters need the logs " + logs));
		}
		String user = NodeUser.in(Objects.requireNonNull(context.getBeanFactory())).bean();
		return new ConditionOutcome(user != null, ConditionMessage.forCondition("Required OmniPaxos node")
			.because((user != null) ? "the bean '%s' needs one".formatted(user) : "no bean needs one"));
	}

}
