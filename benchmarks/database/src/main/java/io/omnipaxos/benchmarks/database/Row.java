package io.omnipaxos.benchmarks.database;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.UUID;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.session.Session;
import org.springframework.session.SessionRepository;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * What is compared, in the order in which it runs. Each caller has its own lock, session
 * or bucket.
 */
enum Row {

	JOBS, JOBS_IN_TRANSACTIONS, SLOW_JOBS, WORKFLOWS, LOCKS, SESSION_READS, SESSION_CHANGES, RATE_LIMITS, START,

	/** Comes last, because it does not wait for the end of its backlog. */
	START_BEHIND_BACKLOG;

	private static final int STEPS = 3;

	private static final BucketConfiguration AMPLE = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(1_000_000_000).refillGreedy(1, Duration.ofSeconds(1)))
		.build();

	boolean has(Library library) {
		return library == Library.OMNIPAXOS || rivals().contains(library);
	}

	private List<Library> rivals() {
		return switch (this) {
			case JOBS, JOBS_IN_TRANSACTIONS, SLOW_JOBS, START, START_BEHIND_BACKLOG ->
				List.of(Library.DB_SCHEDULER, Library.JOBRUNR);
			case WORKFLOWS -> List.of(Library.DBOS);
			case LOCKS -> List.of(Library.SHEDLOCK);
			case SESSION_READS, SESSION_CHANGES -> List.of(Library.SPRING_SESSION);
			case RATE_LIMITS -> List.of(Library.BUCKET4J);
		};
	}

	/** Returns whether the jobs count that have run, and not the calls. */
	boolean countsJobs() {
		return this == JOBS || this == JOBS_IN_TRANSACTIONS || this == SLOW_JOBS;
	}

	/**
	 * Returns how many jobs an instance runs at a time, if all libraries need the same
	 * number. The rate of jobs that wait would otherwise only show that setting.
	 */
	OptionalInt concurrency() {
		return (this == SLOW_JOBS) ? OptionalInt.of(8) : OptionalInt.empty();
	}

	/** Returns whether this is the time until a job starts, and not a rate. */
	boolean timesStarts() {
		return this == START || this == START_BEHIND_BACKLOG;
	}

	/** Returns the call of a new caller. */
	Runnable callAt(BeanFactory beans, Board board) {
		String key = UUID.randomUUID().toString();
		return switch (this) {
			case JOBS, SLOW_JOBS -> {
				JobQueue queue = beans.getBean(JobQueue.class);
				yield () -> queue.enqueue((this == JOBS) ? Job.SHORT : Job.SLOW);
			}
			case JOBS_IN_TRANSACTIONS, START, START_BEHIND_BACKLOG -> order(beans, board);
			case WORKFLOWS -> {
				Workflows workflows = beans.getBean(Workflows.class);
				yield () -> workflows.run(STEPS);
			}
			case LOCKS -> lock(beans.getBean(LockProvider.class), key);
			case SESSION_READS, SESSION_CHANGES -> {
				SessionRepository<?> sessions = beans.getBean(SessionRepository.class);
				yield request(sessions);
			}
			case RATE_LIMITS -> {
				@SuppressWarnings("unchecked")
				ProxyManager<String> buckets = beans.getBean(ProxyManager.class);
				yield () -> buckets.getProxy(key, () -> AMPLE).tryConsume(1);
			}
		};
	}

	/** Commits a row of the application, and a job. */
	private Runnable order(BeanFactory beans, Board board) {
		TransactionTemplate transactions = beans.getBean(TransactionTemplate.class);
		JdbcTemplate jdbc = beans.getBean(JdbcTemplate.class);
		JobQueue queue = beans.getBean(JobQueue.class);
		return () -> transactions.executeWithoutResult((status) -> {
			Job job = timesStarts() ? board.nextUrgent() : Job.SHORT;
			jdbc.update("insert into orders default values");
			queue.enqueue(job);
			board.committing(job);
		});
	}

	private static Runnable lock(LockProvider locks, String key) {
		return () -> locks.lock(new LockConfiguration(ClockProvider.now(), key, Duration.ofMinutes(1), Duration.ZERO))
			.orElseThrow()
			.unlock();
	}

	/** Calls the repository as Spring Session's filter does. */
	private <S extends Session> Runnable request(SessionRepository<S> sessions) {
		S created = sessions.createSession();
		created.setAttribute("user", "x".repeat(1500));
		sessions.save(created);
		return () -> {
			S session = Objects.requireNonNull(sessions.findById(created.getId()));
			session.setLastAccessedTime(Instant.now());
			Objects.requireNonNull(session.getAttribute("user"));
			if (this == SESSION_CHANGES) {
				session.setAttribute("step", System.nanoTime());
			}
			sessions.save(session);
		};
	}

}
