package io.omnipaxos.benchmarks.database;

import java.util.OptionalInt;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jobrunr.configuration.JobRunr;
import org.jobrunr.scheduling.JobScheduler;
import org.jobrunr.server.BackgroundJobServerConfiguration;
import org.jobrunr.server.JobActivator;
import org.jobrunr.storage.sql.postgres.PostgresStorageProvider;

/**
 * The free edition of JobRunr, with the shortest interval of polling that it allows. It
 * has neither priorities nor transactions, so it gets a job after the commit.
 */
final class JobRunrQueue implements JobQueue {

	private final JobScheduler scheduler;

	JobRunrQueue(DataSource pool, Board board, OptionalInt concurrency) {
		Jobs jobs = new Jobs(board);
		this.scheduler = JobRunr.configure().useJobActivator(new JobActivator() {

			@Override
			public <T> T activateJob(Class<T> type) {
				return type.cast(jobs);
			}

		})
			.useStorageProvider(new PostgresStorageProvider(pool))
			.useBackgroundJobServer(BackgroundJobServerConfiguration.usingStandardBackgroundJobServerConfiguration()
				.andWorkerCount(concurrency.orElse(64))
				.andPollIntervalInSeconds(5))
			.initialize()
			.getJobScheduler();
	}

	@Override
	public void enqueue(Job job) {
		int number = job.number();
		JobQueue.afterCommit(() -> this.scheduler.<Jobs>enqueue((jobs) -> jobs.run(number)));
	}

	@Override
	public void enqueueShort(int count) {
		this.scheduler.<Jobs, Integer>enqueue(Stream.generate(Job.SHORT::number).limit(count),
				(jobs, number) -> jobs.run(number));
	}

	/** JobRunr only calls public methods of public classes. */
	public static final class Jobs {

		private final Board board;

		Jobs(Board board) {
			this.board = board;
		}

		public void run(Integer number) {
			this.board.run(new Job(number));
		}

	}

}
