package io.omnipaxos.support.internal.threads;

import io.omnipaxos.core.storage.StorageUnavailableException;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class CalmThreadsTests {

	private boolean exhausted;

	private final CalmThreads threads = new CalmThreads(this::thread);

	/** Otherwise, a subscription or a peer that lags behind would fail permanently. */
	@Test
	void aReadThatFindsNoThreadCanBeTriedAgain() {
		this.exhausted = true;
		assertThatExceptionOfType(StorageUnavailableException.class).isThrownBy(() -> this.threads.call(() -> "read"));
		this.exhausted = false;
		assertThat(this.threads.call(() -> "read")).isEqualTo("read");
	}

	@Test
	void whatTheWorkRunsOutOfIsItsOwnFailure() {
		OutOfMemoryError own = new OutOfMemoryError("Java heap space");
		assertThatExceptionOfType(OutOfMemoryError.class).isThrownBy(() -> this.threads.call(() -> {
			throw own;
		})).isSameAs(own);
	}

	@Test
	void workThatCannotWaitRunsInTheCallerWithoutItsInterrupt() {
		this.exhausted = true;
		Thread.currentThread().interrupt();

		assertThat(this.threads.callInAnyCase(() -> Thread.currentThread().isInterrupted())).isFalse();
		assertThat(Thread.interrupted()).isTrue();
	}

	private Thread thread(Runnable task) {
		if (this.exhausted) {
			throw new OutOfMemoryError("unable to create native thread");
		}
		return new Thread(task);
	}

}
