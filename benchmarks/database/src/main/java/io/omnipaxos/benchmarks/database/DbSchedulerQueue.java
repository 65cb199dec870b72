package io.omnipaxos.benchmarks.database;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerName;
import com.github.kagkarlsson.scheduler.task.Priority;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;

import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;

/**
 * db-scheduler with the polling that its README advises for high throughput. Urgent jobs
 * have a higher priority, and wake the scheduler. Short ones don't wake it, because that
 * would make its batches smaller.
 */
final class DbSchedulerQueue implements JobQueue {

	static final String SCHEMA = """
			create table scheduled_tasks (task_name text, task_instance text, task_data bytea,
				execution_time timestamptz not null, picked boolean not null, picked_by text, last_success timestamptz,
				last_failure timestamptz, consecutive_failures int, last_heartbeat timestamptz, version bigint not null,
				priority smallint, primary key (task_name, task_instance));
			create index on scheduled_tasks (execution_time);
			create index on scheduled_tasks (last_heartbeat);
			create index on scheduled_tasks (priority desc, execution_time asc)""";

	private final OneTimeTask<Job> shortTask;

	private final OneTimeTask<Job> urgentTask;

	private final Scheduler scheduler;

	DbSchedulerQueue(DataSource pool, Board board, OptionalInt concurrency) {
		this.shortTask = task("short", Priority.LOW, board);
		this.urgentTask = task("urgent", Priority.HIGH, board);
		this.scheduler = Scheduler.create(new TransactionAwareDataSourceProxy(pool), this.shortTask, this.urgentTask)
			.schedulerName(new SchedulerName.Fixed(UUID.randomUUID().toString()))
			.threads(concurrency.orElse(20))
			.pollUsingLockAndFetch(1.0, 4.0)
			.pollingInterval(Duration.ofMillis(100))
			.enablePriority()
			.build();
		this.scheduler.start();
	}

	private static OneTimeTask<Job> task(String name, int priority, Board board) {
		return Tasks.oneTime(name, Job.class)
			.defaultPriority(priority)
			.execute((instance, context) -> board.run(instance.getData()));
	}

	@Override
	public void enqueue(Job job) {
		this.scheduler.schedule(instance(job), Instant.now());
		if (job.isUrgent()) {
			JobQueue.afterCommit(this.scheduler::triggerCheckForDueExecutions);
		}
	}

	@Override
	public void enqueueShort(int count) {
		this.scheduler.scheduleBatch(Stream.<TaskInstance<?>>generate(() -> instance(Job.SHORT)).limit(count).toList(),
				Instant.now());
	}

	private TaskInstance<Job> instance(Job job) {
		return (job.isUrgent() ? this.urgentTask : this.shortTask).instance(UUID.randomUUID().toString(), job);
	}

}
