package io.omnipaxos.http.internal.receiving;

import java.io.IOException;
import java.io.InputStream;
import java.util.function.IntConsumer;

/**
 * Counts the bytes of a stream's body as they are read. So a peer does not seem to be
 * silent while a long frame is being received. For one thread.
 */
final class CountedBody extends InputStream {

	/**
	 * Smaller amounts are counted together with the following ones, as counting takes
	 * time.
	 */
	private static final int STEP_BYTES = 4 << 10;

	private final InputStream in;

	private final IntConsumer counter;

	private int uncounted;

	CountedBody(InputStream in, IntConsumer counter) {
		this.in = in;
		this.counter = counter;
	}

	@Override
	public int read() throws IOException {
		int next = this.in.read();
		if (next >= 0) {
			wasRead(1);
		}
		return next;
	}

	@Override
	public int read(byte[] bytes, int offset, int length) throws IOException {
		int count = this.in.read(bytes, offset, length);
		if (count > 0) {
			wasRead(count);
		}
		return count;
	}

	private void wasRead(int count) {
		this.uncounted += count;
		if (this.uncounted >= STEP_BYTES) {
			count();
		}
	}

	/** Counts the remaining bytes at the end of a frame. */
	void count() {
		this.counter.accept(this.uncounted);
		this.uncounted = 0;
	}

}
