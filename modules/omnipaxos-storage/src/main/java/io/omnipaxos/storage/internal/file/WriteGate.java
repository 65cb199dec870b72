package io.omnipaxos.storage.internal.file;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Admits writes until it is closed. The resources are released when the last write has
 * ended. If a disk does not respond, this may never happen. Thread-safe.
 */
final class WriteGate {

	private final ReentrantLock lock = new ReentrantLock();

	private final Runnable release;

	private volatile boolean closed;

	private boolean released;

	/**
	 * Creates a gate.
	 * @param release called once, when no thread is writing any more
	 */
	WriteGate(Runnable release) {
		this.release = release;
	}

	/**
	 * Enters the gate, even if it is closed. The caller has to leave it in any case.
	 * @return whether the caller may write
	 */
	boolean enter() {
		this.lock.lock();
		return !this.closed;
	}

	void leave() {
		try {
			if (this.closed && !this.released) {
				this.released = true;
				this.release.run();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Closes the gate. The first call waits for a limited time until the pending write
	 * has ended.
	 * @return whether the resources are released
	 */
	boolean close(int seconds) {
		int patience = this.closed ? 0 : seconds;
		this.closed = true;
		boolean interrupted = Thread.interrupted();
		boolean entered = false;
		try {
			entered = this.lock.tryLock(patience, TimeUnit.SECONDS);
		}
		catch (InterruptedException ex) {
			interrupted = true;
			entered = this.lock.tryLock();
		}
		finally {
			if (entered) {
				leave();
			}
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
		return entered;
	}

}
