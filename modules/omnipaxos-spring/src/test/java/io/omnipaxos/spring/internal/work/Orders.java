package io.omnipaxos.spring.internal.work;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The workflows of {@link SpringTransactionsTests}. */
record Orders(JdbcTemplate jdbc, TransactionTemplate transactions, AtomicInteger attempts,
		CompletableFuture<Integer> ended) {

	@Durable
	void renew(Integer round, Steps steps) {
		if (round == 3) {
			steps.await("go", Boolean.class);
		}
		steps.inTransaction().run("renew", String.class, (key) -> key);
		steps.restart(round + 1);
	}

	@Durable
	void bookLate(String guest, Steps steps) {
		// Tried again, as the time can be over before a busy database has begun the
		// transaction.
		steps.inTransaction().timeout(Duration.ofSeconds(1)).run("book", (key) -> {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void afterCompletion(int status) {
					ended().complete(status);
				}
			});
			// As a driver that waits for a lock, and ignores the interrupt.
			while (!Thread.interrupted()) {
				LockSupport.park();
			}
			this.jdbc.update("INSERT INTO booking VALUES (?)", guest);
		});
	}

	@Durable
	Integer importInPlainStep(String file, Steps steps) {
		return steps.run("import", Integer.class, (key) -> this.transactions.execute((status) -> {
			this.attempts.incrementAndGet();
			return this.ended.join();
		}));
	}

	@Durable
	Integer importAll(String file, Steps steps) {
		return steps.inTransaction().run("import", Integer.class, (key) -> {
			this.attempts.incrementAndGet();
			return this.ended.join();
		});
	}

	@Durable
	String fulfil(String sku, Steps steps) {
		return sku;
	}

	@Durable
	String book(String guest, Steps steps) {
		return steps.inTransaction()
			.pauses(Duration.ofMillis(1), Duration.ofMillis(1))
			.run("book", String.class, (key) -> {
				int attempt = this.attempts.incrementAndGet();
				this.jdbc.update("INSERT INTO booking VALUES (?)", "attempt " + attempt);
				if (attempt == 1) {
					throw new IOException("A checked exception");
				}
				return guest + " " + attempt;
			});
	}

}
