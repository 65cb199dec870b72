package io.omnipaxos.http.internal.server;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.http.internal.receiving.StreamExchange;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.support.internal.threads.DaemonThread;
import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The request of a stream in a servlet container. It is completed once: when the reader
 * has reached its end, or when the container has detected a lost connection. Thread-safe.
 */
public final class ServletExchange implements StreamExchange, AsyncListener {

	private static final Logger logger = LoggerFactory.getLogger(ServletExchange.class);

	private static final String REFUSAL = ServletExchange.class.getName();

	/** Longer than a reader needs to detect that its connection is lost. */
	private static final long READER_SECONDS = 5;

	private final AsyncContext context;

	private final CountDownLatch readerDone = new CountDownLatch(1);

	private volatile boolean ended;

	private volatile StreamConnection left = StreamConnection.OF_ANY_SERVER;

	private BodyWait bodyWait = BodyWait.IN_THE_SERVER;

	private final InterruptibleReads reads = new InterruptibleReads();

	private ServletExchange(AsyncContext context) {
		this.context = context;
	}

	/** Returns the exchange for a request that has just become asynchronous. */
	static ServletExchange of(AsyncContext context) {
		ServletExchange exchange = new ServletExchange(context);
		context.setTimeout(0);
		context.addListener(exchange);
		return exchange;
	}

	/**
	 * Returns a stream that fails after the request was completed. Otherwise, a delayed
	 * reader could read the next request for which the container uses the same object.
	 */
	@Override
	public synchronized InputStream body() throws IOException {
		checkOpen();
		ServletInputStream body = this.context.getRequest().getInputStream();
		BodyWait waiting = StreamConnection.of(this.context.getRequest()).bodyWait();
		this.bodyWait = waiting;
		return new FilterInputStream(body) {

			@Override
			public int read(byte[] bytes, int offset, int length) throws IOException {
				checkOpen();
				ServletExchange.this.reads.begin();
				try {
					if (body.available() == 0 && !body.isFinished()) {
						waiting.await();
						checkOpen();
					}
					return body.read(bytes, offset, length);
				}
				finally {
					ServletExchange.this.reads.end();
				}
			}

		};
	}

	private void checkOpen() throws IOException {
		if (this.ended) {
			throw new IOException("The request of the stream has ended");
		}
	}

	@Override
	public void complete(Map<String, String> headers) {
		this.readerDone.countDown();
		end(() -> {
			HttpServletResponse response = (HttpServletResponse) this.context.getResponse();
			headers.forEach(response::setHeader);
			response.setStatus(HttpServletResponse.SC_NO_CONTENT);
			this.context.complete();
		});
	}

	@Override
	public void lose() {
		this.readerDone.countDown();
		completeWithoutTheRest();
	}

	/**
	 * Completes the request. The answer must have been sent, or the connection must be
	 * lost.
	 */
	private void completeWithoutTheRest() {
		end(() -> {
			this.left = StreamConnection.of(this.context.getRequest());
			this.left.keepSilent();
			this.context.complete();
		});
	}

	/**
	 * Sends the refusal in a thread of the container. If writing failed in another
	 * thread, this would interfere with the container's own work on the request.
	 */
	@Override
	public void refuse(StreamRefusedException reason) {
		this.readerDone.countDown();
		end(() -> {
			this.context.getRequest().setAttribute(REFUSAL, reason);
			this.context.dispatch();
		});
	}

	/**
	 * Answers a request that was dispatched again to be refused.
	 * @return {@code false} for all other requests
	 */
	public static boolean answerRefusal(HttpServletRequest request, HttpServletResponse response) {
		if (request.getDispatcherType() != DispatcherType.ASYNC
				|| !(request.getAttribute(REFUSAL) instanceof StreamRefusedException reason)) {
			return false;
		}
		try {
			ServletPeerRequest.write(reason, request, response);
			// A node that is stopping waits for its requests, and then closes all of
			// them.
			if (reason.status() != HttpServletResponse.SC_SERVICE_UNAVAILABLE) {
				ServletExchange rest = of(request.startAsync());
				DaemonThread.after(REFUSAL_SECONDS, TimeUnit.SECONDS).execute(rest::lose);
			}
		}
		catch (IOException ex) {
			logger.debug("Can't send the reason of a refusal to the sender of a stream", ex);
			StreamConnection.of(request).leave();
		}
		return true;
	}

	/**
	 * Makes the reader fail, which then ends the request. Servlet containers give no
	 * access to their connections, and a graceful shutdown would wait for this request.
	 */
	@Override
	public synchronized void cut() {
		// Afterwards, the connection may carry another request.
		if (!this.ended) {
			this.bodyWait.cut();
			this.reads.interrupt();
		}
	}

	/**
	 * Completes the request only once, as the container and the reader may detect a lost
	 * connection at the same time, in different threads.
	 */
	private synchronized void end(Runnable ending) {
		if (this.ended) {
			return;
		}
		this.ended = true;
		this.bodyWait.close();
		try {
			ending.run();
		}
		catch (IllegalStateException ex) {
			logger.debug("The servlet container had ended the request of a stream", ex);
		}
	}

	@Override
	public void onComplete(AsyncEvent event) {
		this.left.leave();
	}

	/**
	 * Waits for the reader before the request is completed, because the container reuses
	 * the object for the next connection immediately.
	 */
	@Override
	public void onError(AsyncEvent event) {
		try {
			if (!this.readerDone.await(READER_SECONDS, TimeUnit.SECONDS)) {
				logger.warn("A lost stream is still being read after {} seconds", READER_SECONDS);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		completeWithoutTheRest();
	}

	@Override
	public void onTimeout(AsyncEvent event) {
		completeWithoutTheRest();
	}

	@Override
	public void onStartAsync(AsyncEvent event) {
		// A request that is dispatched again to report why the stream ends has its own
		// exchange.
	}

}
