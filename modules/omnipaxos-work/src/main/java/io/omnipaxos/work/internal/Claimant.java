package io.omnipaxos.work.internal;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import org.jspecify.annotations.Nullable;

/**
 * An attempt of a step, as the queues for rates and connections see it. It is bound to
 * the step's thread, because the application's code may ask for a connection.
 * Thread-safe.
 */
public final class Claimant {

	private static final ThreadLocal<@Nullable Claimant> current = new ThreadLocal<>();

	private final String method;

	private final AtomicInteger waiters;

	private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

	private @Nullable Long waitsSince;

	private long waited;

	private @Nullable Long calledAt;

	private @Nullable Thread thread;

	private boolean ended;

	/**
	 * Creates one.
	 * @param waiters counts the attempts of its run that wait
	 */
	public Claimant(String method, AtomicInteger waiters) {
		this.method = method;
		this.waiters = waiters;
	}

	/** Returns that of this thread, or one without a method outside of steps. */
	public static Claimant current() {
		return Objects.requireNonNullElseGet(current.get(), () -> new Claimant("", new AtomicInteger()));
	}

	/**
	 * Makes this the {@link #current} one, until this thread {@linkplain #end ends} it.
	 */
	public void bind() {
		current.set(this);
	}

	/** Returns the name of its durable method. */
	public String method() {
		return this.method;
	}

	/** Calls a listener now, and whenever it begins to wait, stops waiting, or ends. */
	public void onChange(Runnable listener) {
		this.listeners.add(listener);
		listener.run();
	}

	/** It begins to wait in one of the queues. */
	public void beginWait() {
		change(() -> {
			this.waitsSince = System.nanoTime();
			this.waiters.incrementAndGet();
		});
	}

	/** It no longer waits. */
	public void endWait() {
		change(() -> {
			this.waited = System.nanoTime() - nanoTime();
			this.waitsSince = null;
			this.waiters.decrementAndGet();
		});
	}

	/** Listeners are called without the lock, because they look at other attempts. */
	private void change(Runnable change) {
		synchronized (this) {
			change.run();
		}
		this.listeners.forEach(Runnable::run);
	}

	/** Returns whether it waits in one of the queues. */
	public synchronized boolean isWaiting() {
		return this.waitsSince != null;
	}

	/** Returns whether the attempt is over. */
	public synchronized boolean hasEnded() {
		return this.ended;
	}

	/** The code of the step begins on this thread. */
	public synchronized void call() {
		this.calledAt = nanoTime();
		this.thread = Thread.currentThread();
	}

	/** Returns the thread of its code, once that has begun. */
	public synchronized @Nullable Thread thread() {
		return this.thread;
	}

	/** The attempt is over, whether or not its code has begun. */
	public void end() {
		change(() -> this.ended = true);
		current.remove();
	}

	/**
	 * Returns how long ago its code began: zero if it still will, and the maximum if it
	 * never does.
	 */
	public synchronized long nanosSinceCall() {
		if (this.calledAt == null) {
			return this.ended ? Long.MAX_VALUE : 0;
		}
		return nanoTime() - this.calledAt;
	}

	/** Returns the time of a clock that stands still while it waits. */
	public synchronized long nanoTime() {
		return Objects.requireNonNullElseGet(this.waitsSince, System::nanoTime) - this.waited;
	}

}
