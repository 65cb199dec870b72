package io.omnipaxos.support.internal.h2;

/**
 * Lets a thread commit to a protected database without writing its file. Other sessions
 * see such a commit at once, and it reaches the file with the next commit that is not
 * deferred. So a crash only undoes the latest ones, and each of them as a whole.
 */
public final class DeferredCommits {

	private static final ThreadLocal<Boolean> deferring = new ThreadLocal<>();

	private DeferredCommits() {
	}

	/** Defers the commits of this thread until it calls {@link #end}. */
	public static void begin() {
		deferring.set(true);
	}

	public static void end() {
		deferring.remove();
	}

	static boolean areOn() {
		return deferring.get() != null;
	}

}
