package io.omnipaxos.work.internal.method;

import java.lang.reflect.Type;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.StepCall;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.AdvisedJob;
import io.omnipaxos.work.internal.base.Names;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;

/**
 * The only step of a job.
 *
 * @param attempts how often it is run before it fails, or zero for any number
 * @param timeout the limit of an attempt, or zero for none
 * @param pauses the first and the longest pause, one for both, or none for the usual ones
 * @param options sets its other options
 */
public record JobStep(int attempts, Duration timeout, List<Class<? extends Throwable>> failOn, List<Duration> pauses,
		UnaryOperator<Steps> options) {

	private static final Pattern TIME = Pattern.compile("(\\d{1,12})(ms|s|m|h|d)");

	/**
	 * Reads the options of an annotation.
	 * @throws IllegalArgumentException if one can't be used
	 */
	static JobStep of(@Nullable Durable durable, UnaryOperator<Steps> options) {
		if (durable == null) {
			return new JobStep(0, Duration.ZERO, List.of(), List.of(), options);
		}
		if (durable.attempts() < 0) {
			throw new IllegalArgumentException("The attempts of @Durable can't be negative");
		}
		if (durable.pauses().length > 2) {
			throw new IllegalArgumentException("@Durable takes one pause, or the first and the longest one");
		}
		Duration timeout = durable.timeout().isEmpty() ? Duration.ZERO : parse(durable.timeout());
		List<Duration> pauses = Stream.of(durable.pauses()).map(JobStep::parse).toList();
		if (!durable.timeout().isEmpty()) {
			Options.DEFAULT.withTimeout(timeout);
		}
		if (!pauses.isEmpty()) {
			Options.DEFAULT.withPauses(pauses.get(0), pauses.get(pauses.size() - 1));
		}
		return new JobStep(durable.attempts(), timeout, List.of(durable.failOn()), pauses, options);
	}

	/** Accepts the forms that Spring Boot's properties have, but requires a unit. */
	private static Duration parse(String text) {
		Matcher simple = TIME.matcher(text.toLowerCase(Locale.ROOT));
		try {
			if (!simple.matches()) {
				return Duration.parse(text);
			}
			return switch (simple.group(2)) {
				case "ms" -> Duration.ofMillis(Long.parseLong(simple.group(1)));
				case "d" -> Duration.parse("P" + text);
				default -> Duration.parse("PT" + text);
			};
		}
		catch (DateTimeParseException ex) {
			throw new IllegalArgumentException(
					"'%s' in @Durable is no duration. Write it as 500ms, 30s, 5m, 2h or 1d".formatted(text), ex);
		}
	}

	/** Returns the advice around the transaction of a job, if it has any. */
	public static @Nullable AdvisedJob adviceOf(BeanMethod method) {
		JobStep job = method.job();
		return (job != null && job.options instanceof AdvisedJob advised) ? advised : null;
	}

	JobStep with(int most, Duration limit) {
		return new JobStep(most, limit, this.failOn, this.pauses, this.options);
	}

	@Nullable Object run(Steps steps, Type result, StepCall<@Nullable Object> job) {
		return configure(steps).<@Nullable Object>run(Names.JOB, new TypeReference<@Nullable Object>() {
			@Override
			public Type getType() {
				return result;
			}
		}, job);
	}

	private Steps configure(Steps plain) {
		Steps steps = this.options.apply((this.attempts > 0) ? plain.attempts(this.attempts) : plain);
		for (Class<? extends Throwable> fatal : this.failOn) {
			steps = steps.failOn(fatal);
		}
		if (!this.pauses.isEmpty()) {
			steps = steps.pauses(this.pauses.get(0), this.pauses.get(this.pauses.size() - 1));
		}
		// A transaction may have a timeout too, and the shorter one applies.
		Duration other = (steps instanceof Options.Source source) ? source.options().timeout() : null;
		return (this.timeout.isZero() || (other != null && other.compareTo(this.timeout) < 0)) ? steps
				: steps.timeout(this.timeout);
	}

}
