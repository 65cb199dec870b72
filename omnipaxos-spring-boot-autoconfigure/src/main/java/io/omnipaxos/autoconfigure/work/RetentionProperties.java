package io.omnipaxos.autoconfigure.work;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import io.omnipaxos.work.WorkRunner;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.env.Environment;

/**
 * Which finished workflows are kept.
 *
 * @param retention How long the ID and the result of a finished workflow are kept. After
 * that, the same ID starts it again. Without this setting, a longer time that the cluster
 * has stored stays.
 * @param maxFinished Maximum number of finished workflows in the heap. Beyond it, the
 * oldest are forgotten early. In the mode database, they move to a table instead. Without
 * this setting, a higher number that the cluster has stored stays.
 */
@ConfigurationProperties("omnipaxos.work")
record RetentionProperties(@DefaultValue("7d") @DurationUnit(ChronoUnit.DAYS) Duration retention,
		@DefaultValue("100000") int maxFinished) {

	/** Passes on only what is set, because a default must not replace a stored value. */
	void applyTo(WorkRunner runner, Environment environment) {
		Binder binder = Binder.get(environment);
		if (binder.bind("omnipaxos.work.retention", Duration.class).isBound()) {
			runner.retention(this.retention);
		}
		if (binder.bind("omnipaxos.work.max-finished", Integer.class).isBound()) {
			runner.maxFinished(this.maxFinished);
		}
	}

}
