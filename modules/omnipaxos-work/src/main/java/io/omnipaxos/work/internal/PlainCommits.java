package io.omnipaxos.work.internal;

import java.sql.Connection;
import java.sql.Statement;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * The transactions that the code of a plain step begins on its thread. A step that has
 * ignored its interrupt must not commit once its compensation may run. Thread-safe.
 */
public final class PlainCommits {

	private static final ThreadLocal<@Nullable PlainCommits> current = new ThreadLocal<>();

	private final Set<Object> open = new HashSet<>();

	private final Set<Object> committing = new HashSet<>();

	private boolean forbidden;

	/** Returns those of this thread, if it runs a step that can be interrupted. */
	public static @Nullable PlainCommits current() {
		return current.get();
	}

	/** Makes these the {@link #current} ones of a thread that ends with its step. */
	public void bind() {
		current.set(this);
	}

	/** A transaction has begun. */
	public synchronized void begun(Object transaction) {
		this.open.add(transaction);
	}

	/**
	 * Lets a transaction commit. The callbacks of a commit belong to that commit.
	 * @throws IllegalStateException if it is too late
	 */
	public synchronized void commit(Object transaction) {
		if (this.forbidden && this.committing.isEmpty()) {
			throw new IllegalStateException("The step was interrupted, and may already be undone, so it can't commit");
		}
		this.committing.add(transaction);
	}

	/** A transaction has committed or rolled back. */
	public synchronized void ended(Object transaction) {
		this.open.remove(transaction);
		this.committing.remove(transaction);
	}

	/**
	 * Forbids further commits, and returns whether none is in progress. A statement
	 * outside of a transaction is also a commit.
	 */
	public synchronized boolean forbid(Thread step) {
		this.forbidden = true;
		return this.committing.isEmpty() && (!this.open.isEmpty() || !isInStatement(step));
	}

	/** Returns whether a thread is executing a statement or a commit through JDBC. */
	public static boolean isInStatement(Thread step) {
		return Stream.of(step.getStackTrace()).anyMatch((frame) -> writes(frame, step));
	}

	private static boolean writes(StackTraceElement frame, Thread step) {
		String method = frame.getMethodName();
		try {
			Class<?> api = method.startsWith("execute") ? Statement.class
					: method.equals("commit") ? Connection.class : null;
			return api != null
					&& api.isAssignableFrom(Class.forName(frame.getClassName(), false, step.getContextClassLoader()));
		}
		catch (ClassNotFoundException ex) {
			// A lambda has no name by which it could be found, and is no driver.
			return false;
		}
	}

}
