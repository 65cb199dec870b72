package io.omnipaxos.node.internal.follow;

/** Provides the thread on which a subscription takes its steps. Thread-safe. */
interface Carrier {

	void start();

	/** The subscription has something to do. Never blocks. */
	void wake();

	/** Returns whether the caller is within a step of the subscription. */
	boolean isCaller();

	/** A thread for one subscription, whose steps wait for work themselves. */
	record OwnThread(Thread thread) implements Carrier {

		@Override
		public void start() {
			this.thread.start();
		}

		@Override
		public void wake() {
		}

		@Override
		public boolean isCaller() {
			return Thread.currentThread() == this.thread;
		}

	}

}
