package io.omnipaxos.session;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.boot.test.internal.RandomFaults;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clients at all instances share a few sessions. Each thread counts in its own attribute.
 */
@Tag("long")
@OmniPaxosTest(classes = Site.class, web = true, properties = "server.address=127.0.0.1")
class SessionHistoryTests {

	private static final int SESSIONS = 3;

	private final Map<Integer, Answered> sessions = new ConcurrentHashMap<>();

	private final AtomicLong numbers = new AtomicLong();

	@Test
	void requestSeesEveryLoginChangeAndLogoutThatWasAnswered(TestCluster cluster) {
		RandomFaults.run(cluster, (node, random) -> {
			ClusterSessionRepository repository = node.getBean(ClusterSessionRepository.class);
			int slot = random.nextInt(SESSIONS);
			Answered session = this.sessions.get(slot);
			if (session == null || ((session.ending || session.renaming.get()) && random.nextInt(10) == 0)) {
				ClusterSession created = repository.createSession();
				repository.save(created);
				this.sessions.put(slot, new Answered(created.getId()));
			}
			else if (random.nextInt(50) == 0) {
				session.ending = true;
				repository.deleteById(session.id);
				session.ended = true;
			}
			else if (random.nextInt(20) == 0 && session.renaming.compareAndSet(false, true)) {
				rename(repository, session);
			}
			else {
				readAndChange(repository, session);
			}
		});
	}

	/** Without an answer the ID is unknown, so the session stays marked. */
	private void rename(ClusterSessionRepository repository, Answered session) {
		String old = session.id;
		ClusterSession found = repository.findById(old);
		if (found == null) {
			assertThat(session.ending).as("lost without a logout").isTrue();
			return;
		}
		found.changeSessionId();
		repository.save(found);
		session.id = found.getId();
		session.renaming.set(false);
		assertThat(repository.findById(old)).as("found by its old ID").isNull();
	}

	private void readAndChange(ClusterSessionRepository repository, Answered session) {
		boolean ended = session.ended;
		Map<String, Long> changes = Map.copyOf(session.changes);
		String id = session.id;
		ClusterSession found = repository.findById(id);
		if (found == null) {
			assertThat(session.ending || session.renaming.get() || !id.equals(session.id)).as("lost without a logout")
				.isTrue();
			return;
		}
		assertThat(ended).as("found after its logout").isFalse();
		changes.forEach((name, number) -> assertThat(found.<Long>getAttribute(name)).isGreaterThanOrEqualTo(number));
		long number = this.numbers.incrementAndGet();
		found.setAttribute(Thread.currentThread().getName(), number);
		repository.save(found);
		session.changes.put(Thread.currentThread().getName(), number);
	}

	/** What clients were told about a session. */
	private static final class Answered {

		final AtomicBoolean renaming = new AtomicBoolean();

		final Map<String, Long> changes = new ConcurrentHashMap<>();

		volatile String id;

		volatile boolean ending;

		volatile boolean ended;

		Answered(String id) {
			this.id = id;
		}

	}

}
