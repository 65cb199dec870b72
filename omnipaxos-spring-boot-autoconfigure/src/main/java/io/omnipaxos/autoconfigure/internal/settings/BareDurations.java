package io.omnipaxos.autoconfigure.internal.settings;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.handler.IgnoreErrorsBindHandler;
import org.springframework.core.env.Environment;

/**
 * Finds durations whose unit was probably forgotten. Spring Boot reads {@code 30} as
 * milliseconds, whereas {@code @Transactional(timeout = 30)} means seconds.
 */
final class BareDurations {

	/** Zero needs no unit, and a thousand or more is meant as milliseconds. */
	private static final Pattern SMALL = Pattern.compile("\\+?0*[1-9]\\d{0,2}");

	private static final String IN_DAYS = "omnipaxos.work.retention";

	private static final String BY_JOB = "omnipaxos.work.timeout";

	/** A value that can't be bound is reported by the bean that needs it, if any does. */
	private static final BindHandler LENIENT = new IgnoreErrorsBindHandler();

	private BareDurations() {
	}

	/** Returns their values by their names. */
	static Map<String, String> in(Environment environment) {
		Binder binder = Binder.get(environment);
		Map<String, String> durations = new TreeMap<>();
		KnownProperties.types().forEach((name, type) -> {
			if (type.equals(Duration.class.getName()) && !name.equals(IN_DAYS)) {
				binder.bind(name, Bindable.of(String.class), LENIENT).ifBound((value) -> durations.put(name, value));
			}
		});
		binder.bind(BY_JOB, Bindable.mapOf(String.class, String.class), LENIENT)
			.ifBound((jobs) -> jobs.forEach((job, value) -> durations.put(BY_JOB + "." + job, value)));
		durations.values().removeIf(SMALL.asMatchPredicate().negate());
		return durations;
	}

}
