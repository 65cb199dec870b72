package io.omnipaxos.http.internal.sending;

import java.util.concurrent.Executor;

/**
 * Executor for Java's HTTP client, which stops sending permanently if it fails to get a
 * thread once. If the system can't start a thread, the task runs on an existing one.
 */
public final class ClientExecutor implements Executor {

	private final Executor threads;

	private final Executor spare;

	/**
	 * Creates an executor.
	 * @param threads starts a thread if none is free
	 * @param spare has a running thread, and accepts any number of tasks
	 */
	public ClientExecutor(Executor threads, Executor spare) {
		this.threads = threads;
		this.spare = spare;
	}

	@Override
	public void execute(Runnable task) {
		try {
			this.threads.execute(task);
		}
		catch (OutOfMemoryError ex) {
			// Java reports in this way that a thread can't be started.
			this.spare.execute(task);
		}
	}

}
