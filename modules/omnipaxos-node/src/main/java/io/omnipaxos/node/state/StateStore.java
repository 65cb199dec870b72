package io.omnipaxos.node.state;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.OptionalLong;

/**
 * Creates, writes and reads a state that is not a plain object, because it is outside of
 * the heap, in its own files, or has a better format than JSON. Otherwise, such a state
 * works like others.
 * <p>
 * The log stores the written data, and sends it piece by piece to nodes that are behind,
 * so it may be larger than the heap. It is first written to a temporary file.
 * <p>
 * A node has one state at a time: the result of {@link #create} or {@link #restore}
 * replaces the previous state, which is no longer used. So all of them may use the same
 * database or directory.
 *
 * @param <S> type of the state
 */
public interface StateStore<S> {

	/**
	 * Returns the initial state. Also called at every start: data of an earlier run must
	 * be discarded, because the log contains it.
	 */
	S create();

	/**
	 * Captures the current state. Called between two commands, which have to wait. So it
	 * should be fast, for example with a snapshot of a database or a copy of a small
	 * state.
	 * @return writer of that state, which runs while further commands are applied
	 */
	Capture capture(S state);

	/**
	 * Restores a state that this or an earlier version has written.
	 * @param in the data of {@link Capture#writeTo}, and nothing else
	 */
	S restore(InputStream in) throws IOException;

	/**
	 * Returns a digest that is equal on nodes with equal states, so that nodes can
	 * compare it. By default, there is none, and nodes are not compared. Commands wait
	 * meanwhile.
	 */
	default OptionalLong digest(S state) {
		return OptionalLong.empty();
	}

	/** A captured state. */
	@FunctionalInterface
	interface Capture {

		/** Writes the state. Called once, on another thread than that of the commands. */
		void writeTo(OutputStream out) throws IOException;

	}

}
