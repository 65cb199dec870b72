package io.omnipaxos.spring.internal.work;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

import io.omnipaxos.work.internal.PlainCommits;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.SingletonBeanRegistry;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;

/** Tells {@link PlainCommits} of Spring's transactions, which roll back if it throws. */
final class PlainCommitListener implements TransactionExecutionListener {

	/** Observes the managers that exist. A lazy one may lack its database. */
	static void observe(ListableBeanFactory beans) {
		for (String name : beans.getBeanNamesForType(PlatformTransactionManager.class, false, false)) {
			boolean lazy = beans instanceof SingletonBeanRegistry singletons && !singletons.containsSingleton(name);
			if (!lazy && beans.getBean(name) instanceof ConfigurableTransactionManager manager) {
				observe(manager);
			}
		}
	}

	/** Replaces the listeners of a manager, as other threads may be reading them. */
	private static void observe(ConfigurableTransactionManager manager) {
		List<TransactionExecutionListener> listeners = new ArrayList<>(manager.getTransactionExecutionListeners());
		listeners.add(0, new PlainCommitListener());
		manager.setTransactionExecutionListeners(listeners);
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		if (failure == null) {
			tell(transaction, PlainCommits::begun);
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		if (!transaction.isReadOnly()) {
			tell(transaction, PlainCommits::commit);
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		tell(transaction, PlainCommits::ended);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		tell(transaction, PlainCommits::ended);
	}

	private static void tell(TransactionExecution transaction, BiConsumer<PlainCommits, Object> event) {
		PlainCommits step = PlainCommits.current();
		if (step != null) {
			event.accept(step, transaction);
		}
	}

}
