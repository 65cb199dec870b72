package io.omnipaxos.autoconfigure.work;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.work.WorkRunner;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.env.Environment;

/**
 * Configuration properties for jobs and workflows.
 *
 * @param run Whether this instance runs jobs and workflows. If not, it can still start
 * them.
 * @param concurrency How many jobs an instance runs at a time, apart from methods with
 * atOnce or perSecond. Each method may always run three jobs, or one if this is set.
 * @param atOnce Replaces atOnce of @Durable, by the name of the method. Zero is no limit.
 * @param perSecond Replaces perSecond of @Durable, by the name of the method. Zero is no
 * limit.
 * @param perKey Replaces perKey of @Durable, by the name of the method. Zero is no limit.
 * @param reuseThreads Whether a platform thread runs one job after the other. That is
 * faster, but a thread-local value that a job leaves behind reaches the next one.
 * @param awaitStarts Whether a commit waits until every instance knows the jobs and
 * workflows that it has started. Otherwise, it is faster, and they start a moment later.
 * @param jobs Defaults for all jobs.
 * @param attempts Replaces attempts of @Durable, by the name of the job. Zero is no
 * limit.
 * @param timeout Replaces timeout of @Durable, by the name of the job. Zero is no limit.
 * @param mdc Keys of the MDC whose values are stored when a job or workflow is started,
 * and restored while its code runs.
 * @param retention How long the ID and the result of a finished workflow are kept. After
 * that, the same ID starts it again. Without this setting, a longer time that the cluster
 * has stored stays.
 * @param maxFinished Maximum number of finished workflows in the heap. Beyond it, the
 * oldest are forgotten early. In the mode database, they move to a table instead. Without
 * this setting, a higher number that the cluster has stored stays.
 */
@ConfigurationProperties("omnipaxos.work")
record OmniPaxosWorkProperties(@DefaultValue("true") boolean run, @DefaultValue("8") int concurrency,
		@DefaultValue Map<String, Integer> atOnce, @DefaultValue Map<String, Integer> perSecond,
		@DefaultValue Map<String, Integer> perKey, @DefaultValue("false") boolean reuseThreads,
		@DefaultValue("true") boolean awaitStarts, @DefaultValue Jobs jobs, @DefaultValue Map<String, Integer> attempts,
		@DefaultValue Map<String, String> timeout, @DefaultValue List<String> mdc,
		@DefaultValue("7d") @DurationUnit(ChronoUnit.DAYS) Duration retention,
		@DefaultValue("100000") int maxFinished) {

	/** Passes on only what is set, because a default must not replace a stored value. */
	void applyRetentionTo(WorkRunner runner, Environment environment) {
		Binder binder = Binder.get(environment);
		if (binder.bind("omnipaxos.work.retention", Duration.class).isBound()) {
			runner.retention(this.retention);
		}
		if (binder.bind("omnipaxos.work.max-finished", Integer.class).isBound()) {
			runner.maxFinished(this.maxFinished);
		}
	}

	/** Spring Boot only binds keys with dots to plain values, and not to durations. */
	Map<String, Duration> timeouts() {
		Map<String, Duration> timeouts = new LinkedHashMap<>();
		this.timeout.forEach((job, text) -> {
			try {
				timeouts.put(job, DurationStyle.detectAndParse(text));
			}
			catch (IllegalArgumentException ex) {
				throw new InvalidConfigurationPropertyValueException("omnipaxos.work.timeout." + job, text,
						"is no duration. Write it as 500ms, 30s, 5m, 2h or 1d");
			}
		});
		return timeouts;
	}

	/**
	 * Defaults for all jobs.
	 *
	 * @param attempts How often a job without attempts of its own runs before it has
	 * failed. Zero is no limit.
	 * @param timeout Limit for each attempt of a job without a timeout of its own. Zero
	 * is no limit.
	 */
	record Jobs(@DefaultValue("0") int attempts, @DefaultValue("0") Duration timeout) {
	}

}
