package io.omnipaxos.session;

import java.io.IOException;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;

/**
 * Drops writes of zero bytes. With {@code Content-Length: 0}, such a write completes the
 * response. Spring Session does not expect that, and would save the session and set its
 * cookie too late.
 */
final class NoEmptyWrites extends HttpServletResponseWrapper {

	NoEmptyWrites(HttpServletResponse response) {
		super(response);
	}

	@Override
	public ServletOutputStream getOutputStream() throws IOException {
		return new Body(super.getOutputStream());
	}

	private static final class Body extends ServletOutputStream {

		private final ServletOutputStream out;

		Body(ServletOutputStream out) {
			this.out = out;
		}

		@Override
		public void write(byte[] bytes, int offset, int length) throws IOException {
			if (length != 0) {
				this.out.write(bytes, offset, length);
			}
		}

		@Override
		public void write(int value) throws IOException {
			this.out.write(value);
		}

		/** A container may use the encoding of the response. */
		@Override
		public void print(String text) throws IOException {
			if (!"".equals(text)) {
				this.out.print(text);
			}
		}

		@Override
		public void flush() throws IOException {
			this.out.flush();
		}

		@Override
		public void close() throws IOException {
			this.out.close();
		}

		@Override
		public boolean isReady() {
			return this.out.isReady();
		}

		@Override
		public void setWriteListener(WriteListener listener) {
			this.out.setWriteListener(listener);
		}

	}

}
