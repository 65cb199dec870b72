package io.omnipaxos.autoconfigure.console;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.config.CronTask;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskHolder;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Describes the scheduled and the {@link OnLeader @OnLeader} methods of this instance.
 */
final class Jobs {

	private final ConfigurableListableBeanFactory beans;

	/** The roles of the methods, by the names that Spring gives to their tasks. */
	private final Supplier<Map<String, String>> roles;

	Jobs(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.roles = SingletonSupplier.of(() -> roles(beans))::obtain;
	}

	private static Map<String, String> roles(ConfigurableListableBeanFactory beans) {
		Map<String, String> roles = new HashMap<>();
		for (AnnotatedMethod found : AnnotatedMethod.in(beans, OnLeader.class)) {
			OnLeader settings = AnnotatedElementUtils.findMergedAnnotation(found.method(), OnLeader.class);
			roles.put(ClassUtils.getQualifiedMethodName(found.method()), Objects.requireNonNull(settings).value());
		}
		return roles;
	}

	List<Row> describe() {
		List<Row> scheduled = this.beans.getBeansOfType(ScheduledTaskHolder.class, false, false)
			.values()
			.stream()
			.flatMap((holder) -> holder.getScheduledTasks().stream())
			.map(this::describe)
			.toList();
		Stream<Row> called = this.roles.get()
			.entrySet()
			.stream()
			.filter((role) -> scheduled.stream().noneMatch((job) -> job.method().equals(role.getKey())))
			.map((role) -> new Row(role.getKey(), role.getValue(), null, null, null, null, null));
		return Stream.concat(scheduled.stream(), called).sorted(Comparator.comparing(Row::method)).toList();
	}

	private Row describe(ScheduledTask scheduled) {
		Task task = scheduled.getTask();
		TaskExecutionOutcome last = task.getLastExecutionOutcome();
		Throwable thrown = last.throwable();
		return new Row(task.toString(), this.roles.get().get(task.toString()),
				(task instanceof CronTask cron) ? cron.getExpression() : null,
				(task instanceof IntervalTask regular) ? regular.getIntervalDuration().toMillis() : null,
				last.executionTime(), scheduled.nextExecution(),
				(thrown != null) ? NodeObserver.cut(thrown.toString()) : null);
	}

	/**
	 * A job.
	 *
	 * @param role the role that it needs, or {@code null} if every instance calls it
	 * @param last when this instance last called it, with or without the role
	 * @param failure what that call has thrown
	 */
	record Row(String method, @Nullable String role, @Nullable String cron, @Nullable Long everyMillis,
			@Nullable Instant last, @Nullable Instant next, @Nullable String failure) {
	}

}
