package io.omnipaxos.work.internal.method;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The settings for the options of jobs. Zero stands for no limit.
 *
 * @param attempts applies to jobs whose annotation has none, as does the timeout
 * @param attemptsByMethod replaces those of the annotation, as do the timeouts by method
 */
public record JobOptions(int attempts, Duration timeout, Map<String, Integer> attemptsByMethod,
		Map<String, Duration> timeoutsByMethod) {

	public static final JobOptions DECLARED = new JobOptions(0, Duration.ZERO, Map.of(), Map.of());

	private static final Logger logger = LoggerFactory.getLogger(JobOptions.class);

	public JobOptions {
		check("jobs.attempts", attempts);
		check("jobs.timeout", timeout);
		attemptsByMethod.forEach((method, most) -> check("attempts." + method, most));
		timeoutsByMethod.forEach((method, limit) -> check("timeout." + method, limit));
	}

	private static void check(String setting, int attempts) {
		if (attempts < 0) {
			throw new IllegalArgumentException(
					"omnipaxos.work.%s can't be %s. Use 0 for no limit".formatted(setting, attempts));
		}
	}

	private static void check(String setting, Duration timeout) {
		if (!timeout.isZero() && !Options.isUsable(timeout)) {
			throw new IllegalArgumentException(
					"omnipaxos.work.%s can't be %s. Use a millisecond to a hundred years, or 0 for no limit"
						.formatted(setting, timeout));
		}
	}

	public BeanMethod applyTo(BeanMethod method) {
		JobStep job = method.job();
		if (job == null) {
			return method;
		}
		int most = MethodLimits.find(this.attemptsByMethod, method)
			.orElse((job.attempts() > 0) ? job.attempts() : this.attempts);
		Duration limit = MethodLimits.find(this.timeoutsByMethod, method)
			.orElse(job.timeout().isZero() ? this.timeout : job.timeout());
		return new BeanMethod(method.name(), method.type(), method.bean(), method.method(), method.code(),
				job.with(most, limit));
	}

	/**
	 * An unknown name is no error, because another profile or release may have the job.
	 */
	public void warnOfUnknownNames(Collection<BeanMethod> methods) {
		List<BeanMethod> jobs = methods.stream().filter((method) -> method.job() != null).toList();
		Stream.concat(this.attemptsByMethod.keySet().stream(), this.timeoutsByMethod.keySet().stream())
			.distinct()
			.filter((name) -> jobs.stream().noneMatch((job) -> MethodLimits.names(name, job)))
			.forEach((name) -> logger.warn(
					"The attempts or the timeout of '{}' have no effect, because no job has this name. The jobs are {}",
					name, jobs.stream().map(BeanMethod::name).sorted().toList()));
	}

}
