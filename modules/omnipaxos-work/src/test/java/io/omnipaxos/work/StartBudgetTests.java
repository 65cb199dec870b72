package io.omnipaxos.work;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.work.internal.heap.StartBudget;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** What transactions may keep in a heap of 256 MB. */
class StartBudgetTests {

	private static final long JOB = StartBudget.bytesOf(new Start("id", "mail", "1", null), true);

	private final Room room = new Room();

	private final StartBudget budget = new StartBudget(this.room, 256 << 20);

	private final CompletableFuture<Boolean> transaction = new CompletableFuture<>();

	@Test
	void theCallsOfATransactionAddUpWhateverTheLimitOfTheStatesIs() {
		this.room.limit(1 << 20);
		this.budget.reserve(150_000 * JOB, this.transaction);

		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> this.budget.reserve(150_000 * JOB, this.transaction));
	}

	@Test
	void anotherTransactionCountsUntilItHasPassedItsStartsOn() {
		this.budget.reserve(220_000 * JOB, this.transaction);
		assertThatExceptionOfType(WorkRefusedException.class)
			.isThrownBy(() -> this.budget.reserve(220_000 * JOB, new CompletableFuture<>()));

		this.transaction.complete(true);
		assertThatNoException().isThrownBy(() -> this.budget.reserve(220_000 * JOB, new CompletableFuture<>()));
	}

	@Test
	void largeStatesStopABulkButNotAFewStarts() {
		this.room.measured("other", 230 << 20);

		assertThatExceptionOfType(WorkRefusedException.class).isThrownBy(() -> this.budget.check(50_000 * JOB, false));
		assertThatNoException().isThrownBy(() -> this.budget.reserve(1000 * JOB, this.transaction));
	}

}
