package io.omnipaxos.session;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.util.unit.DataSize;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A crawler that makes 100 requests a second for an hour, without the pauses. No session
 * expires meanwhile, so only the limit removes them.
 */
@Tag("long")
@OmniPaxosTest(nodes = 1, classes = CrawlerTests.Application.class, web = true,
		properties = { "server.address=127.0.0.1", "spring.session.timeout=1d", "omnipaxos.session.max-size=4MB" })
class CrawlerTests {

	private static final Logger logger = LoggerFactory.getLogger(CrawlerTests.class);

	private static final int SESSIONS = Effort.times(360_000);

	private static final int ROUNDS = 10;

	private static final int THREADS = 60;

	/** What the manual asks for, without the log, which a snapshot removes. */
	private static final long ROOM = DataSize.ofMegabytes(10 * 4).toBytes();

	@Test
	void sessionsOfAnHourFillNoHeapAndLogNoUserOut(TestCluster cluster) {
		ClusterSessionRepository sessions = cluster.bean(1, ClusterSessionRepository.class);
		String user = create(sessions, FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "ann");
		long before = heapInUse();
		for (int round = 1; round <= ROUNDS; round++) {
			Stream.generate(() -> CompletableFuture.runAsync(() -> crawl(sessions), (task) -> new Thread(task).start()))
				.limit(THREADS)
				.toList()
				.forEach(CompletableFuture::join);
			cluster.replicated(1, SessionTable.class).log().snapshot(true).join();
			long growth = heapInUse() - before;
			logger.info("{} sessions take {} MB", SESSIONS / ROUNDS * round, growth >> 20);
			assertThat(growth).isLessThan(ROOM);
		}
		assertThat(sessions.findById(user)).isNotNull();
	}

	/** Spring Security saves about this much for each request that needs a login. */
	private static void crawl(ClusterSessionRepository sessions) {
		for (int i = 0; i < SESSIONS / ROUNDS / THREADS; i++) {
			create(sessions, "request", new byte[1500]);
		}
	}

	/** Repeats it after a 503. */
	private static String create(ClusterSessionRepository sessions, String name, Object value) {
		ClusterSession session = sessions.createSession();
		session.setAttribute(name, value);
		try {
			sessions.save(session);
		}
		catch (SessionsUnavailableException ex) {
			await().ignoreException(SessionsUnavailableException.class).untilAsserted(() -> sessions.save(session));
		}
		return session.getId();
	}

	private static long heapInUse() {
		MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
		memory.gc();
		return memory.getHeapMemoryUsage().getUsed();
	}

	/** Unlike {@link Site}, it keeps no events. */
	@EnableAutoConfiguration
	static class Application {

	}

}
