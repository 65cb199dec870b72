package io.omnipaxos.work.internal.base;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

class ThreadsTests {

	private static final ThreadLocal<@Nullable String> tenant = new ThreadLocal<>();

	private final Threads threads = new Threads();

	@Test
	void aThreadLocalValueOnlyReachesTheNextRunIfThreadsAreReused() {
		this.threads.useVirtual(false);
		assertThat(Stream.generate(this::findsEarlierTenant).limit(100)).containsOnly(false);

		this.threads.reuse(true);
		await().until(this::findsEarlierTenant);
	}

	private boolean findsEarlierTenant() {
		return CompletableFuture.supplyAsync(() -> {
			boolean found = tenant.get() != null;
			tenant.set("ann");
			return found;
		}, this.threads::startRun).join();
	}

}
