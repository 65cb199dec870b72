package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.support.internal.threads.DaemonThread;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AppendBudgetTests {

	/** While a large one is refused, the same amount of memory is available. */
	@Test
	void whatHasRoomIsTakenWhileSomethingLargerIsRefused() {
		AppendBudget budget = new AppendBudget(100);
		budget.reserve(1);
		AtomicBoolean done = new AtomicBoolean();
		CompletableFuture<Boolean> large = CompletableFuture.supplyAsync(() -> {
			boolean taken = false;
			while (!done.get()) {
				taken |= budget.reserve(100);
			}
			return taken;
		}, (task) -> DaemonThread.of(task, "large").start());
		int refused = 0;
		for (int i = 0; i < 1_000_000; i++) {
			if (budget.reserve(1)) {
				budget.release(1);
			}
			else {
				refused++;
			}
		}
		done.set(true);
		assertThat(refused).isZero();
		assertThat(large.join()).isFalse();
	}

}
