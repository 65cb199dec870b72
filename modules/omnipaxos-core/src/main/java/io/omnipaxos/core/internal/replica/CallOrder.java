package io.omnipaxos.core.internal.replica;

/**
 * Checks the order in which the owner calls a replica: inputs, drain, written, inputs.
 */
public final class CallOrder {

	private boolean begun;

	private boolean writing;

	private boolean input = true;

	public void input() {
		mustBeWritten();
		request();
	}

	/** Records an input that only queues a request, which is allowed during a write. */
	public void request() {
		if (!this.begun) {
			throw new IllegalStateException("Call drain() and written() before the first input");
		}
		this.input = true;
	}

	/** Records a call that is only allowed during a write. */
	public void duringWrite() {
		if (!this.writing) {
			throw new IllegalStateException("Call this between drain() and written()");
		}
		request();
	}

	public boolean hasInput() {
		return this.input;
	}

	public void drained() {
		mustBeWritten();
		this.writing = true;
		this.input = false;
	}

	/** Returns whether this was the first call. */
	public boolean written() {
		if (!this.writing) {
			throw new IllegalStateException("Call drain() before written()");
		}
		boolean first = !this.begun;
		this.begun = true;
		this.writing = false;
		return first;
	}

	private void mustBeWritten() {
		if (this.writing) {
			throw new IllegalStateException("Call written() after drain() before any other input");
		}
	}

}
