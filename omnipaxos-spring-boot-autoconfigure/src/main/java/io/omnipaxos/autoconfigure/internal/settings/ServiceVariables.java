package io.omnipaxos.autoconfigure.internal.settings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * The variables that Kubernetes sets for each service, whose name may begin like our
 * properties. Hides those that would be bound to one and stop the start, as for a service
 * called {@code omnipaxos-peers}. Runs first, as Spring Boot wraps the source that it
 * finds.
 */
@Order(Ordered.HIGHEST_PRECEDENCE)
final class ServiceVariables implements EnvironmentPostProcessor {

	private static final String SOURCE = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;

	private static final Pattern VARIABLE = Pattern
		.compile("\\w+_(SERVICE_(HOST|PORT)|PORT_[0-9]+_(TCP|UDP|SCTP))\\w*=.*|\\w+_PORT=(tcp|udp|sctp)://.*");

	static boolean include(String key, Object value) {
		return VARIABLE.matcher(key + "=" + value).matches();
	}

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		if (environment.getPropertySources().get(SOURCE) instanceof SystemEnvironmentPropertySource source) {
			Map<String, Object> variables = new LinkedHashMap<>(source.getSource());
			if (variables.entrySet().removeIf((variable) -> wouldBeBound(variable.getKey(), variable.getValue()))) {
				environment.getPropertySources()
					.replace(SOURCE, new SystemEnvironmentPropertySource(SOURCE, variables));
			}
		}
	}

	private static boolean wouldBeBound(String key, Object value) {
		return key.startsWith("OMNIPAXOS_") && include(key, value)
				&& KnownProperties.read().contains(ConfigurationPropertyName.adapt(key, '_'));
	}

}
