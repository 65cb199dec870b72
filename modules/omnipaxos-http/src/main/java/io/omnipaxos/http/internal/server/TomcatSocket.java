package io.omnipaxos.http.internal.server;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;

import org.apache.coyote.ActionCode;
import org.apache.coyote.Request;
import org.apache.coyote.http11.Http11InputBuffer;
import org.apache.tomcat.util.net.NioChannel;
import org.apache.tomcat.util.net.SecureNioChannel;
import org.apache.tomcat.util.net.SocketWrapperBase;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the reader of a stream wait at Tomcat's socket itself. A read that has to wait in
 * Tomcat goes through its poller, which costs two more thread switches and ten system
 * calls for each message. Tomcat still does all reading, and detects timeouts and errors.
 */
public final class TomcatSocket implements BodyWait {

	private static final Logger logger = LoggerFactory.getLogger(TomcatSocket.class);

	/**
	 * After this time the reader waits in Tomcat, because a selector does not notice that
	 * Tomcat has closed the socket. Longer than the pause between heartbeats.
	 */
	private static final long WAIT_MILLIS = 1000;

	private final Request request;

	private final SocketWrapperBase<?> socket;

	private final SocketChannel connection;

	private final boolean encrypted;

	private final Selector selector = Selector.open();

	private TomcatSocket(Request request, SocketWrapperBase<?> socket, NioChannel channel) throws IOException {
		this.request = request;
		this.socket = socket;
		this.connection = channel.getIOChannel();
		this.encrypted = channel instanceof SecureNioChannel;
		try {
			this.connection.register(this.selector, SelectionKey.OP_READ);
		}
		catch (IOException | RuntimeException ex) {
			this.selector.close();
			throw ex;
		}
	}

	/**
	 * Returns how to wait for the body of a request. Tomcat has no public way to the
	 * socket. If it can't be reached, as with HTTP/2, the reader waits in Tomcat.
	 */
	public static BodyWait of(Request request) {
		try {
			if (request.getInputBuffer() instanceof Http11InputBuffer buffer) {
				Field wrapper = Http11InputBuffer.class.getDeclaredField("wrapper");
				wrapper.setAccessible(true);
				if (wrapper.get(buffer) instanceof SocketWrapperBase<?> socket
						&& socket.getSocket() instanceof NioChannel channel) {
					return new TomcatSocket(request, socket, channel);
				}
			}
		}
		catch (ReflectiveOperationException | IOException | RuntimeException | LinkageError ex) {
			logger.debug("Can't wait at the socket of a stream, so its messages take longer", ex);
		}
		return BodyWait.IN_THE_SERVER;
	}

	@Override
	public void await() throws IOException {
		if (hasBytesBelowHttp()) {
			return;
		}
		try {
			this.selector.select((key) -> {
			}, WAIT_MILLIS);
		}
		catch (ClosedSelectorException ex) {
			throw new IOException("The request of the stream has ended", ex);
		}
		if (this.socket.isClosed()) {
			throw new IOException("Tomcat has closed the connection of the stream");
		}
	}

	/** Bytes that Tomcat has taken from the socket would not end the wait. */
	private boolean hasBytesBelowHttp() {
		if (!this.encrypted) {
			return !this.socket.getSocketBufferHandler().isReadBufferEmpty();
		}
		// Only a read that does not block tells what TLS has buffered.
		this.request.action(ActionCode.AVAILABLE, true);
		return this.request.getAvailable() > 0;
	}

	/**
	 * Tomcat ignores interrupts. This way, it reads the end of the connection, and closes
	 * it itself.
	 */
	@Override
	public void cut() {
		try {
			this.connection.shutdownInput();
		}
		catch (IOException ex) {
			logger.debug("The connection of a stream was already lost", ex);
		}
	}

	@Override
	public void close() {
		try {
			this.selector.close();
		}
		catch (IOException ex) {
			logger.debug("Can't close the selector of a stream", ex);
		}
	}

}
