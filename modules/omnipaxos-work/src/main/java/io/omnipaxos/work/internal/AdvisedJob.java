package io.omnipaxos.work.internal;

import java.util.concurrent.Callable;

import org.jspecify.annotations.Nullable;

/**
 * Is implemented by the options of a transactional job whose transaction has to begin
 * inside the advice of its bean.
 */
public interface AdvisedJob {

	/**
	 * Calls the job through its advice.
	 * @param bean calls the bean
	 * @param transaction is called whenever the advice proceeds, which it need not do
	 */
	@Nullable Object call(Callable<@Nullable Object> bean, Transaction transaction) throws Exception;

	/** Runs the rest of the call in the transaction of the job. */
	@FunctionalInterface
	interface Transaction {

		@Nullable Object run(Callable<@Nullable Object> method) throws Exception;

	}

}
