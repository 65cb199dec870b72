package io.omnipaxos.support.internal.threads;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OccasionalThreadTests {

	private final AtomicBoolean exhausted = new AtomicBoolean();

	private final OccasionalThread thread = new OccasionalThread("test", (task) -> {
		if (this.exhausted.get()) {
			throw new OutOfMemoryError("unable to create native thread");
		}
		return DaemonThread.of(task, "test");
	});

	@Test
	void whatTheSystemHasNoThreadForIsNotRunAndTheNextIs() {
		CompletableFuture<String> ran = new CompletableFuture<>();
		this.exhausted.set(true);
		assertThat(this.thread.run(() -> ran.complete("the first"))).isFalse();

		this.exhausted.set(false);
		assertThat(this.thread.run(() -> ran.complete("the second"))).isTrue();
		assertThat(ran.join()).isEqualTo("the second");
	}

	@Test
	void nothingRunsAfterTheEnd() {
		this.thread.stop();
		assertThat(this.thread.run(() -> {
		})).isFalse();
	}

}
