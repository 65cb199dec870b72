package io.omnipaxos.http.internal.receiving;

import java.io.BufferedInputStream;
import java.io.InputStream;
import java.nio.ByteBuffer;

/** Takes all frames that have arrived together with one read. For one thread. */
final class ReadAhead extends BufferedInputStream {

	ReadAhead(InputStream in) {
		super(in);
	}

	/** Returns whether the next frame can be read without waiting. Between two frames. */
	boolean hasWholeFrame() {
		int body = this.count - this.pos - Integer.BYTES;
		return body >= 0 && body >= ByteBuffer.wrap(this.buf).getInt(this.pos);
	}

}
