package io.omnipaxos.work.internal.run;

/** Ends a run in the middle of its method. An error, as methods catch exceptions. */
public final class Unwind extends Error {

	private static final long serialVersionUID = 1L;

	private final Why why;

	public Unwind(Why why, String message) {
		super(message, null, false, false);
		this.why = why;
	}

	public Why why() {
		return this.why;
	}

	/** The first one counts where several branches are left. */
	public enum Why {

		/** Another node may have the work. */
		STOPPED,

		/** The method can't continue. */
		FAILED,

		CANCELLED,

		/** It waits, or another node is to continue. */
		PAUSED,

		/** Another branch has won a {@link Race}. */
		LOST,

		/** The method begins again with another argument. */
		RESTARTED

	}

}
