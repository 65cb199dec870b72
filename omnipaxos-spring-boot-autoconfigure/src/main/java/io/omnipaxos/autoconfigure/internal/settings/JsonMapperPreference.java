package io.omnipaxos.autoconfigure.internal.settings;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.env.DefaultPropertiesPropertySource;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/**
 * Keeps an application on Jackson 2 with its own mapper. Spring Boot only uses that for
 * WebFlux and STOMP while Jackson 3 is absent, and this library brings Jackson 3. Its
 * default mapper would show the fields that the application's mix-ins hide.
 */
final class JsonMapperPreference implements EnvironmentPostProcessor {

	private static final Map<String, Object> JACKSON_2 = Map.of("spring.http.codecs.preferred-json-mapper", "jackson2",
			"spring.websocket.messaging.preferred-json-mapper", "jackson2");

	@Override
	public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
		apply(environment, (type) -> ClassUtils.isPresent(type, application.getClassLoader()));
	}

	static void apply(ConfigurableEnvironment environment, Predicate<String> present) {
		if (present.test("org.springframework.boot.jackson2.autoconfigure.Jackson2AutoConfiguration")
				&& !present.test("org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration")) {
			Map<String, Object> defaults = new HashMap<>(JACKSON_2);
			defaults.keySet().removeIf(environment::containsProperty);
			DefaultPropertiesPropertySource.addOrMerge(defaults, environment.getPropertySources());
		}
	}

}
