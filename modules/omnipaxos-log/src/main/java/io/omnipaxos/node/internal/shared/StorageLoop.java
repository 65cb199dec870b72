package io.omnipaxos.node.internal.shared;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.SharedStorage;
import io.omnipaxos.support.internal.threads.DaemonThread;

/**
 * A thread that works on its own connection to the shared storage, in rounds. It retries
 * after the storage has failed, and ends at any other failure.
 */
abstract class StorageLoop {

	private static final Logger logger = LoggerFactory.getLogger(StorageLoop.class);

	final SharedStorage storage;

	final Contact contact;

	private final Consumer<Throwable> failures;

	private final Semaphore work = new Semaphore(0);

	private final CountDownLatch stopped = new CountDownLatch(1);

	private final CountDownLatch ended = new CountDownLatch(1);

	StorageLoop(SharedStorage storage, Duration patience, Consumer<Throwable> failures) {
		this.storage = storage;
		this.contact = new Contact(patience);
		this.failures = failures;
	}

	/** Does the work that is due, and returns the nanoseconds until more is. */
	abstract long round();

	/** Does the last work before the connection is released. */
	abstract void finish();

	final void start(String name) {
		DaemonThread.of(this::run, name).start();
	}

	/** Starts the next round early, unless the last one has failed. */
	final void wake() {
		this.work.release();
	}

	/** Ends the thread after its round. It is never interrupted, which would close H2. */
	final void stop() {
		this.stopped.countDown();
		wake();
	}

	/** Waits for the end of the thread, which may be blocked in a statement. */
	final boolean awaitEnd(long nanos) throws InterruptedException {
		return this.ended.await(nanos, TimeUnit.NANOSECONDS);
	}

	private void run() {
		try {
			while (this.stopped.getCount() > 0) {
				attempt();
			}
		}
		catch (InterruptedException | RuntimeException | Error ex) {
			this.failures.accept(ex);
		}
		try (this.storage) {
			finish();
		}
		catch (StorageException ex) {
			logger.info("This instance stops without the database: {}", ex.getMessage());
		}
		finally {
			this.ended.countDown();
		}
	}

	private void attempt() throws InterruptedException {
		try {
			this.work.drainPermits();
			long pause = round();
			if (pause > 0 && this.stopped.getCount() > 0) {
				this.work.tryAcquire(pause, TimeUnit.NANOSECONDS);
			}
		}
		catch (HistoryLostException | LogMovedException ex) {
			throw ex;
		}
		catch (StorageException ex) {
			this.stopped.await(this.contact.failed(ex), TimeUnit.NANOSECONDS);
		}
	}

}
