package io.omnipaxos.node.internal.log;

/** Threads that do not keep the process alive. */
public final class DaemonThread {

	private DaemonThread() {
	}

	/** Creates a thread without starting it. */
	public static Thread of(Runnable task, String name) {
		Thread thread = new Thread(task, name);
		thread.setDaemon(true);
		return thread;
	}

}
