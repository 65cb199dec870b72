package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.SubscriptionStatus;
import org.hibernate.engine.spi.SessionImplementor;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Lets callers wait until the tables of one projection are up to date. Thread-safe.
 *
 * @param name name of the projection
 * @param source what it follows
 * @param subscription its progress
 * @param positions its position, in the database of its tables
 */
record ConsistentReads(String name, Source source, Subscription subscription, Positions positions) {

	private static final boolean HAS_HIBERNATE = Stream
		.of("org.hibernate.Session", "org.springframework.orm.jpa.EntityManagerHolder")
		.allMatch((type) -> ClassUtils.isPresent(type, ConsistentReads.class.getClassLoader()));

	void catchUp(Duration timeout) {
		refuseCallerWithConnection();
		long deadline = System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout);
		long length = answerOf(this.source.log().readBarrier(), deadline, () -> noQuorum(timeout));
		if (this.subscription.position() < length) {
			this.source.projector().standby().hurryUntil(length);
			answerOf(this.subscription.reached(length), deadline, () -> behind(timeout));
		}
		try {
			checkTables(length);
		}
		catch (PositionUnavailableException ex) {
			throw new SubscriptionEndedException(
					"The tables of the projection %s can't be checked".formatted(this.name), ex);
		}
	}

	private void checkTables(long length) {
		if (length == 0 && hasRowsOfEarlierLog()) {
			throw notCurrent("its tables are of an earlier log, and it starts over at the first entry of this one");
		}
		String gap = this.source.projector().gap().find();
		if (gap != null) {
			throw notCurrent(
					("it began after its first events were compacted. To fill its tables, stop the application, add a method"
							+ " with @StartOver, and run: %s. To accept them as they are, run: %s")
						.formatted(Continuation.deleting(gap, this.positions.read(this.source.owner()).key()),
								Continuation.deleting(gap)));
		}
	}

	/**
	 * Enough of such callers would leave the projection no connection. Each is refused,
	 * so that the mistake shows in the first test, and not under load.
	 */
	private void refuseCallerWithConnection() {
		if (TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.hasResource(this.positions.dataSource())) {
			throw new IllegalStateException(
					("Call catchUp(\"%s\") before the transaction begins, outside of @Transactional."
							+ " A transaction holds a connection that the projection may need, and may not see its new rows")
						.formatted(this.name));
		}
		if (hasUsedOpenEntityManager()) {
			throw new IllegalStateException(("Call catchUp(\"%s\") before this request uses JPA, or set"
					+ " 'spring.jpa.open-in-view' to false. The request holds a connection that the projection may"
					+ " need, and would get the entities that it has loaded before")
				.formatted(this.name));
		}
	}

	private boolean hasUsedOpenEntityManager() {
		Object holder = (this.positions.manager() instanceof ResourceTransactionManager manager)
				? TransactionSynchronizationManager.getResource(manager.getResourceFactory()) : null;
		return holder != null && HAS_HIBERNATE && Hibernate.isConnected(holder);
	}

	private boolean hasRowsOfEarlierLog() {
		Position stored = this.positions.read(this.source.owner());
		return (stored.index() > 0 || stored.isStartingOver()) && this.source.log().indexes().decided() == 0;
	}

	private RuntimeException noQuorum(Duration timeout) {
		return new NoQuorumException(
				("The tables of the projection %s may be outdated, because this node has not reached"
						+ " a majority of the nodes, or their database, within %s ms")
					.formatted(this.name, timeout.toMillis()));
	}

	private RuntimeException behind(Duration timeout) {
		SubscriptionStatus status = this.subscription.status();
		String reason = (status.condition() != SubscriptionStatus.Condition.FOLLOWING) ? status.reason()
				: "it is slow, or waits for a lock or a connection";
		return notCurrent("it is still %s entries behind after %s ms, because %s".formatted(status.behind(),
				timeout.toMillis(), reason));
	}

	/** Without a cause, the exception would mean that the node stops. */
	RuntimeException notCurrent(String reason) {
		return new SubscriptionEndedException("The projection %s is not up to date: %s".formatted(this.name, reason),
				new IllegalStateException(reason));
	}

	private long answerOf(CompletableFuture<Long> answer, long deadline, Supplier<RuntimeException> late) {
		try {
			return answer.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
		}
		catch (ExecutionException ex) {
			SubscriptionStatus status = this.subscription.status();
			if (ex.getCause() instanceof SubscriptionEndedException
					&& status.condition() == SubscriptionStatus.Condition.PAUSED) {
				throw notCurrent("an operator has paused it");
			}
			throw (ex.getCause() instanceof RuntimeException refusal) ? refusal : new IllegalStateException(ex);
		}
		catch (TimeoutException ex) {
			throw late.get();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("The wait for the projection %s was interrupted".formatted(this.name), ex);
		}
		finally {
			answer.cancel(false);
		}
	}

	/** A separate class, because Hibernate is optional. */
	private static final class Hibernate {

		private Hibernate() {
		}

		static boolean isConnected(Object resource) {
			return resource instanceof EntityManagerHolder holder
					&& holder.getEntityManager().getDelegate() instanceof SessionImplementor session
					&& session.getJdbcCoordinator().getLogicalConnection().isPhysicallyConnected();
		}

	}

}
