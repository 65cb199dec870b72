package io.omnipaxos.benchmarks.database;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.UUID;

import dev.dbos.transact.DBOS;
import io.github.bucket4j.BucketConfiguration;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;

import org.springframework.session.Session;
import org.springframework.session.SessionRepository;

/** The compared operations. Each caller has its own lock, session or bucket. */
enum Operation {

	WORKFLOW("workflow of three steps (DBOS)"), LOCK("lock and unlock (ShedLock)"),
	SESSION_READ("session read (Spring Session)"), SESSION_CHANGE("session changed (Spring Session)"),
	LIMIT("rate limit (Bucket4j)");

	private static final BucketConfiguration AMPLE = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(1_000_000_000).refillGreedy(1, Duration.ofSeconds(1)))
		.build();

	private final String title;

	Operation(String title) {
		this.title = title;
	}

	/** Returns the call of a new caller. */
	Runnable callAt(Instance instance) {
		String key = UUID.randomUUID().toString();
		return switch (this) {
			case WORKFLOW -> instance.workflow();
			case LOCK -> () -> instance.locks()
				.lock(new LockConfiguration(ClockProvider.now(), key, Duration.ofMinutes(1), Duration.ZERO))
				.orElseThrow()
				.unlock();
			case SESSION_READ, SESSION_CHANGE -> request(instance.sessions());
			case LIMIT -> () -> instance.buckets().getProxy(key, () -> AMPLE).tryConsume(1);
		};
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
			if (this == SESSION_CHANGE) {
				session.setAttribute("step", System.nanoTime());
			}
			sessions.save(session);
		};
	}

	@Override
	public String toString() {
		return this.title;
	}

}
