package io.omnipaxos.autoconfigure.diagnostics;

import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;
import org.springframework.util.PlaceholderResolutionException;

/**
 * Names the variable that a property of this library lacks. Runs before the analyzers
 * that would blame the form of its value.
 */
@Order(Ordered.HIGHEST_PRECEDENCE + 50)
class UnsetVariableFailureAnalyzer implements FailureAnalyzer {

	private static final String PREFIX = "omnipaxos.";

	private final Environment environment;

	UnsetVariableFailureAnalyzer(Environment environment) {
		this.environment = environment;
	}

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
			.flatMap(this::blamedBy)
			.filter((unset) -> unset.property().startsWith(PREFIX) || unset.variable().startsWith(PREFIX))
			.findFirst()
			.map((unset) -> unset.explain(failure))
			.orElse(null);
	}

	private Stream<Unset> blamedBy(Throwable cause) {
		if (cause instanceof InvalidConfigurationPropertyValueException invalid) {
			return unsetIn(invalid.getName());
		}
		if (cause instanceof BindException unbound) {
			return unsetIn(unbound.getName().toString());
		}
		// A condition does not say which property it has read.
		if (cause instanceof PlaceholderResolutionException unresolved) {
			return properties().flatMap(this::unsetIn)
				.filter((unset) -> unset.variable().equals(unresolved.getPlaceholder()));
		}
		return Stream.empty();
	}

	private Stream<String> properties() {
		return StreamSupport.stream(ConfigurationPropertySources.get(this.environment).spliterator(), false)
			.flatMap((source) -> (source instanceof IterableConfigurationPropertySource names) ? names.stream()
					: Stream.empty())
			.map(Object::toString);
	}

	private Stream<Unset> unsetIn(String property) {
		try {
			this.environment.getProperty(property, Object.class);
			return Stream.empty();
		}
		catch (PlaceholderResolutionException ex) {
			return Stream.of(new Unset(property, ex.getPlaceholder()));
		}
	}

	private record Unset(String property, String variable) {

		FailureAnalysis explain(Throwable failure) {
			return new FailureAnalysis(
					"The property '%s' contains ${%s}, which is not set.".formatted(this.property, this.variable),
					"Set '%s' as a property, or as an environment variable. A shell only passes on the variables that you export."
						.formatted(this.variable),
					failure);
		}

	}

}
