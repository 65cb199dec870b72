package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;

import io.omnipaxos.work.internal.Claimant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;

import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

/** There are few turns, so a test that loses one runs into the timeout. */
@Timeout(value = 120, threadMode = ThreadMode.SEPARATE_THREAD)
class StepTurnsTests {

	private final DriverManagerDataSource database = new DriverManagerDataSource("jdbc:h2:mem:");

	private final JdbcTransactionManager manager = new JdbcTransactionManager(this.database);

	private final TransactionTemplate transactions = new TransactionTemplate(this.manager,
			new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW));

	@Test
	void aPlainStepOnlyHasItsTurnDuringItsOutermostTransactions() throws Exception {
		StepTurns turns = oneTurn(Duration.ofDays(1));

		turns.callPlain(() -> {
			this.transactions.executeWithoutResult((outer) -> commit());
			turns.take().run();
			this.transactions.executeWithoutResult(TransactionStatus::setRollbackOnly);
			turns.take().run();
			this.database.setUrl("jdbc:none");
			assertThatExceptionOfType(CannotCreateTransactionException.class).isThrownBy(this::commit);
			turns.take().run();
			return null;
		});
	}

	@Test
	void aPlainStepContinuesIfNoTurnEnds() throws Exception {
		StepTurns turns = oneTurn(Duration.ofMillis(10));
		turns.take();

		assertThat(turns.callPlain(this::commit)).isEqualTo("committed");
	}

	@Test
	void aPlainStepContinuesIfOnlyTheSpareTurnEnds() {
		StepTurns turns = new StepTurns(4, Duration.ofMillis(300));
		turns.observe(this.manager);
		FutureTask<String> blocked = new FutureTask<>(() -> {
			new Claimant("invoice", new AtomicInteger()).bind();
			for (int i = 0; i < 3; i++) {
				turns.take();
			}
			return turns.callPlain(this::commit);
		});
		new Thread(blocked).start();

		await().pollInterval(Duration.ofMillis(10)).until(() -> {
			turns.take().run();
			return blocked.isDone();
		});
		assertThat(blocked).succeedsWithin(Duration.ZERO).isEqualTo("committed");
	}

	@Test
	void anInterruptEndsTheWaitOfAStepAndRequestsNeverWait() {
		StepTurns turns = oneTurn(Duration.ofDays(1));
		turns.take();
		Thread.currentThread().interrupt();

		assertThatExceptionOfType(CannotCreateTransactionException.class)
			.isThrownBy(() -> turns.callPlain(this::commit));
		assertThat(Thread.interrupted()).isTrue();
		assertThat(commit()).isEqualTo("committed");
	}

	@Test
	void methodsTakeTurnsAndTheirClocksStopMeanwhile() {
		StepTurns turns = oneTurn(Duration.ofDays(1));
		Runnable first = turns.take();
		AtomicInteger waiters = new AtomicInteger();
		Queue<String> served = new ConcurrentLinkedQueue<>();
		for (String method : List.of("invoice", "invoice", "invoice", "mail")) {
			Claimant claimant = new Claimant(method, waiters);
			Thread step = new Thread(() -> {
				claimant.bind();
				Runnable end = turns.take();
				served.add(method);
				end.run();
			});
			step.start();
			long before = await().until(() -> (step.getState() == Thread.State.WAITING) ? claimant.nanoTime() : null,
					Objects::nonNull);
			assertThat(claimant.nanoTime()).isEqualTo(before);
		}
		first.run();
		await().untilAsserted(() -> assertThat(served).containsExactly("invoice", "mail", "invoice", "invoice"));
		assertThat(waiters).hasValue(0);
	}

	private StepTurns oneTurn(Duration patience) {
		StepTurns turns = new StepTurns(1, patience);
		turns.observe(this.manager);
		return turns;
	}

	private String commit() {
		return this.transactions.execute((status) -> "committed");
	}

}
