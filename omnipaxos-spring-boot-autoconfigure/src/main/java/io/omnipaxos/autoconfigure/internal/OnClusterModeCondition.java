package io.omnipaxos.autoconfigure.internal;

import java.util.List;
import java.util.Objects;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.ConfigurationCondition;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Evaluates {@link ConditionalOnClusterMode}. */
class OnClusterModeCondition extends SpringBootCondition implements ConfigurationCondition {

	private static final String CHOSEN = ClusterMode.class.getName();

	@Override
	public ConfigurationPhase getConfigurationPhase() {
		return ConfigurationPhase.REGISTER_BEAN;
	}

	@Override
	public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
		ConfigurableListableBeanFactory beans = Objects.requireNonNull(context.getBeanFactory());
		ClusterMode mode = (beans.getSingleton(CHOSEN) instanceof ClusterMode chosen) ? chosen
				: ClusterMode.of(context.getEnvironment(), beans);
		boolean matches = List
			.of(metadata.getAnnotations().get(ConditionalOnClusterMode.class).getEnumArray("value", ClusterMode.class))
			.contains(mode);
		// From now on, the beans of this mode would look like those of the application.
		if (matches && !beans.containsSingleton(CHOSEN)) {
			beans.registerSingleton(CHOSEN, mode);
		}
		return new ConditionOutcome(matches,
				ConditionMessage.forCondition(ConditionalOnClusterMode.class).because("the mode is " + mode));
	}

}
