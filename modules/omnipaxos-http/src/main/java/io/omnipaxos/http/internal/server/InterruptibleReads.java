package io.omnipaxos.http.internal.server;

import java.io.IOException;

import org.jspecify.annotations.Nullable;

/**
 * Interrupts the reader of a stream, but only inside a read. Between two reads it may
 * write a log, whose file an interrupt would close. Thread-safe.
 */
final class InterruptibleReads {

	private @Nullable Thread reader;

	private boolean interrupted;

	synchronized void begin() throws IOException {
		if (this.interrupted) {
			throw new IOException("This node has cut the stream");
		}
		this.reader = Thread.currentThread();
	}

	/** Clears an interrupt that the read has left. */
	synchronized void end() {
		this.reader = null;
		if (this.interrupted) {
			Thread.interrupted();
		}
	}

	/** Interrupts the current read, and lets all later ones fail. */
	synchronized void interrupt() {
		this.interrupted = true;
		if (this.reader != null) {
			this.reader.interrupt();
		}
	}

}
