package io.omnipaxos.autoconfigure.work;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationStyle;

/**
 * Configuration properties for the attempts of jobs.
 *
 * @param jobs Defaults for all jobs.
 * @param attempts Replaces attempts of @Durable, by the name of the job. Zero is no
 * limit.
 * @param timeout Replaces timeout of @Durable, by the name of the job. Zero is no limit.
 * @param mdc Keys of the MDC whose values are stored when a job or workflow is started,
 * and restored while its code runs.
 */
@ConfigurationProperties("omnipaxos.work")
record JobProperties(@DefaultValue Jobs jobs, @DefaultValue Map<String, Integer> attempts,
		@DefaultValue Map<String, String> timeout, @DefaultValue List<String> mdc) {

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
