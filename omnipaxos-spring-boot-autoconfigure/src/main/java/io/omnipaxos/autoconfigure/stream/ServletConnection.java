package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncEvent;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.http.HttpStatus;

/**
 * Writes a stream with the non-blocking output of servlets. It begins once the request's
 * thread has returned, because filters may still set headers until then.
 */
final class ServletConnection implements Connection, WriteListener, AsyncListener {

	private static final Logger logger = LoggerFactory.getLogger(ServletConnection.class);

	/** A call that holds the lock may be waiting for the caller of {@link #ended}. */
	private static final long PATIENCE_MILLIS = 500;

	/** The container reuses the response after its end, so no call may overlap that. */
	private final Lock lock = new ReentrantLock();

	private final AsyncContext async;

	private final HttpServletResponse response;

	private final ServletOutputStream out;

	private final Function<Connection, @Nullable Listener> opener;

	private final CompletableFuture<Listener> listener = new CompletableFuture<>();

	private volatile boolean opened;

	private volatile boolean over;

	/** The thread of the container, if it may still be in its last callback. */
	private final AtomicReference<@Nullable Thread> caller = new AtomicReference<>();

	private boolean unflushed;

	ServletConnection(AsyncContext async, HttpServletResponse response, Function<Connection, @Nullable Listener> opener)
			throws IOException {
		this.async = async;
		this.response = response;
		this.out = response.getOutputStream();
		this.opener = opener;
	}

	void start() {
		this.async.setTimeout(0);
		this.async.addListener(this);
		try {
			this.out.setWriteListener(this);
		}
		// The response of MockMvc is always ready.
		catch (UnsupportedOperationException ex) {
			onWritePossible();
		}
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void onWritePossible() {
		this.caller.set(Thread.currentThread());
		if (this.opened) {
			this.listener.thenAccept(Listener::onReady);
			return;
		}
		this.opened = true;
		Optional.ofNullable(this.opener.apply(this)).ifPresent(this.listener::complete);
	}

	@Override
	public boolean isReady() throws IOException {
		return call(() -> {
			if (this.unflushed && this.out.isReady()) {
				this.unflushed = false;
				this.out.flush();
			}
			return !this.unflushed && this.out.isReady();
		});
	}

	@Override
	public void write(byte[] bytes) throws IOException {
		call(() -> {
			this.out.write(bytes);
			this.unflushed = true;
			return isReady();
		});
	}

	@Override
	public boolean mayBlock() {
		return ServletContainers.isOfTomcat(this.response)
				&& this.async.getRequest().getProtocol().startsWith("HTTP/2");
	}

	@Override
	public boolean showsProgress() {
		return ServletContainers.isOfTomcat(this.response);
	}

	@Override
	public void close() {
		finish(() -> true);
	}

	@Override
	public void refuse(HttpStatus status, String reason) {
		finish(() -> {
			this.response.setStatus(status.value());
			Connection.headersOf(status).toSingleValueMap().forEach(this.response::setHeader);
			if (this.out.isReady()) {
				this.out.write(reason.getBytes(StandardCharsets.UTF_8));
			}
			return true;
		});
	}

	@Override
	public void abort() {
		finish(() -> !ServletContainers.closeSocket(this.response));
	}

	/**
	 * Makes the last call.
	 * @param last returns whether the request still has to be completed
	 */
	private void finish(Call last) {
		try {
			call(() -> {
				this.over = true;
				if (last.run()) {
					this.async.complete();
				}
				return true;
			});
		}
		catch (IOException ex) {
			logger.debug("A stream has ended before", ex);
		}
	}

	private boolean call(Call call) throws IOException {
		this.lock.lock();
		try {
			Thread container = this.caller.getAndSet(null);
			if (container != null && !container.equals(Thread.currentThread()) && !this.over) {
				ServletContainers.awaitCallback(this.response);
			}
			if (this.over) {
				throw new IOException("The response has ended");
			}
			return call.run();
		}
		catch (IllegalStateException ex) {
			throw new IOException("The response is ending", ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void ended() {
		this.over = true;
		this.listener.thenAccept(Listener::onEnd);
		try {
			if (this.lock.tryLock(PATIENCE_MILLIS, TimeUnit.MILLISECONDS)) {
				this.lock.unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Otherwise, the container would try to send an error page. */
	@Override
	public void onError(Throwable failure) {
		ended();
		try {
			this.async.complete();
		}
		catch (IllegalStateException ex) {
			logger.debug("A stream has been completed before", ex);
		}
	}

	@Override
	public void onError(AsyncEvent event) {
		onError(event.getThrowable());
	}

	/** The stream has no timeout, but Tomcat reports one when it stops. */
	@Override
	public void onTimeout(AsyncEvent event) {
		onError(event);
	}

	@Override
	public void onComplete(AsyncEvent event) {
		ended();
	}

	@Override
	public void onStartAsync(AsyncEvent event) {
		// The request is never dispatched again.
	}

	@FunctionalInterface
	private interface Call {

		boolean run() throws IOException;

	}

}
