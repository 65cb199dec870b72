package io.omnipaxos.support.internal.threads;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Isolated
class DaemonThreadTests {

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

	@Test
	void tasksReuseThreads() {
		Set<Thread> seen = new HashSet<>();
		await().pollInSameThread()
			.until(() -> !seen.add(CompletableFuture.supplyAsync(Thread::currentThread, DaemonThread::run).join()));
	}

	@Test
	void aTaskDoesNotWaitForOthersThatBlock() {
		CompletableFuture<Void> last = new CompletableFuture<>();
		for (int i = 0; i < 20; i++) {
			DaemonThread.run(last::join);
		}
		DaemonThread.run(() -> last.complete(null));
		assertThat(last).succeedsWithin(PATIENCE);
	}

	@Test
	void aTaskDoesNotInheritTheTenantOfItsCaller() {
		// Only a new thread could inherit it.
		await().until(() -> Thread.getAllStackTraces()
			.keySet()
			.stream()
			.noneMatch((thread) -> thread.getName().equals("omnipaxos-task")));
		TENANT.set("shop");
		try {
			assertThat(CompletableFuture.supplyAsync(TENANT::get, DaemonThread::run)).succeedsWithin(PATIENCE).isNull();
		}
		finally {
			TENANT.remove();
		}
	}

}
