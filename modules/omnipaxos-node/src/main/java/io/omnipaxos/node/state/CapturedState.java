package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.function.Supplier;

/**
 * A captured state machine.
 *
 * @param next index of the next entry
 * @param memory writes the additional data of the state
 * @param state the state
 */
record CapturedState(long next, Supplier<Pieces> memory, StateStore.Capture state) {

	/**
	 * Returns the same state, with a plain object already written, because commands would
	 * change it. The rest can still be written while commands are applied.
	 * @throws IllegalStateException if the state is longer than a limit, in bytes
	 */
	CapturedState withStateWritten(int limit) {
		Pieces written = new Pieces(limit);
		try {
			this.state.writeTo(written);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The state can't be written", ex);
		}
		return new CapturedState(this.next, this.memory, written::writeTo);
	}

	Pieces write() {
		return write(Integer.MAX_VALUE);
	}

	/**
	 * Writes the state machine.
	 * @throws IllegalStateException if it is longer than a limit, in bytes
	 */
	Pieces write(int limit) {
		Pieces image = new Pieces(limit);
		try {
			writeTo(image);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The state can't be written", ex);
		}
		return image;
	}

	/** Writes the same without a limit, because it need not fit into the heap. */
	void writeTo(OutputStream out) throws IOException {
		Pieces remembered = this.memory.get();
		out.write(ByteBuffer.allocate(StateImage.HEAD).put(StateImage.FORMAT).putInt((int) remembered.size()).array());
		remembered.writeTo(out);
		this.state.writeTo(out);
	}

}
