package io.omnipaxos.orders;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** What all scenarios need. Fray simulates the time, so waiting costs none. */
public final class Scenarios {

	/** It ends before idle threads and heartbeats, which could make up for a lost wake. */
	private static final int LIMIT_SECONDS = 4;

	/** The threads of a pool end after ten idle seconds. */
	private static final int IDLE_SECONDS = 25;

	private Scenarios() {
	}

	/** Runs a task on a new thread. */
	public static <T> Future<T> start(Callable<T> task) {
		FutureTask<T> result = new FutureTask<>(task);
		new Thread(result).start();
		return result;
	}

	/** Returns the result, or fails with the text if there is none. */
	public static <T> T await(Future<T> result, String otherwise) throws InterruptedException, ExecutionException {
		try {
			return result.get(LIMIT_SECONDS, TimeUnit.SECONDS);
		}
		catch (TimeoutException ex) {
			throw new AssertionError(otherwise, ex);
		}
	}

	public static void check(boolean holds, String otherwise) {
		if (!holds) {
			throw new AssertionError(otherwise);
		}
	}

	/** Lets time pass, in which the other threads get as far as they can. */
	public static void pass(long time, TimeUnit unit) {
		try {
			unit.sleep(time);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Fray begins the next order when no thread of this one is left. */
	public static void letIdleThreadsEnd() {
		pass(IDLE_SECONDS, TimeUnit.SECONDS);
	}

}
