package io.omnipaxos.spring.internal.work;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.Optional;

import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkSchedule;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;

/**
 * Passes the schedules of the {@link Cron @Cron} methods of an application to its runner.
 */
record CronMethods(ConfigurableListableBeanFactory beans) {

	/**
	 * Passes them, after their methods were added.
	 * @throws IllegalStateException if one can't be used, with the reason
	 */
	void addTo(ObjectProvider<WorkRunner> runners) {
		for (AnnotatedMethod found : AnnotatedMethod.in(this.beans, Cron.class)) {
			Cron cron = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(found.method(), Cron.class));
			try {
				if (!resolve(cron.value()).equals(Scheduled.CRON_DISABLED)) {
					runners.getObject().schedule(found.type(), found.method(), schedule(cron));
				}
			}
			catch (IllegalArgumentException | DateTimeException ex) {
				throw new IllegalStateException(
						"The @Cron of %s can't be used: %s".formatted(found.method(), ex.getMessage()), ex);
			}
		}
	}

	WorkSchedule schedule(Cron cron) {
		CronExpression expression = CronExpression.parse(resolve(cron.value()));
		ZoneId zone = ZoneId.of(resolve(cron.zone()));
		return new WorkSchedule(expression + " " + zone,
				(after) -> Optional.ofNullable(expression.next(after.atZone(zone))).map(ZonedDateTime::toInstant),
				DurationFormatterUtils.detectAndParse(resolve(cron.catchUp())));
	}

	private String resolve(String text) {
		return String.valueOf(this.beans.resolveEmbeddedValue(text));
	}

}
