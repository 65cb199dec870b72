package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.publisher.Sinks.EmitFailureHandler;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.HttpStatus;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.util.ClassUtils;

/**
 * Writes a stream with WebFlux. A server only subscribes to a part of the body after it
 * has sent the previous one. So an empty part follows each write, and the subscription to
 * it makes the connection ready. Netty subscribes sooner, so its channel must also be
 * writable.
 */
final class ReactiveConnection implements Connection {

	private static final boolean SERVLETS = ClassUtils.isPresent("jakarta.servlet.http.HttpServletResponse",
			ReactiveConnection.class.getClassLoader());

	private static final boolean NETTY = ClassUtils.isPresent("reactor.netty.Connection",
			ReactiveConnection.class.getClassLoader());

	private final ServerHttpResponse response;

	private final @Nullable NettyChannel netty;

	/** Completes with what writes the response, at the first write or a refusal. */
	private final CompletableFuture<Mono<Void>> answer = new CompletableFuture<>();

	private final CompletableFuture<Void> aborted = new CompletableFuture<>();

	private final CompletableFuture<Void> finished = new CompletableFuture<>();

	private final CompletableFuture<Listener> listener = new CompletableFuture<>();

	/** No part waits for its bytes, so even a filter's flatMap keeps their order. */
	private final Sinks.Many<Mono<DataBuffer>> parts = Sinks.many().unicast().onBackpressureBuffer();

	private volatile boolean ready = true;

	private volatile boolean over;

	ReactiveConnection(ServerHttpResponse response) {
		this.response = response;
		this.netty = NETTY ? NettyChannel.of(nativeResponse()) : null;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	Mono<Void> start(Function<Connection, @Nullable Listener> opener) {
		Optional.ofNullable(opener.apply(this)).ifPresent(this.listener::complete);
		return Mono.fromFuture(this.answer, true)
			.flatMap(Function.identity())
			// Spring would log it as an error, but it only says that the client is gone.
			.onErrorComplete(ClosedChannelException.class)
			.or(Mono.fromFuture(this.aborted, true))
			.doFinally((signal) -> {
				this.over = true;
				this.finished.complete(null);
				this.listener.thenAccept(Listener::onEnd);
			});
	}

	@Override
	public boolean isReady() {
		return this.ready;
	}

	@Override
	public void write(byte[] bytes) {
		this.ready = false;
		this.parts.emitNext(Mono.just(this.response.bufferFactory().wrap(bytes)), EmitFailureHandler.FAIL_FAST);
		this.parts.emitNext(Mono.fromRunnable(this::taken), EmitFailureHandler.FAIL_FAST);
		if (!this.answer.isDone()) {
			this.answer.complete(Mono.defer(() -> this.response.writeAndFlushWith(this.parts.asFlux())));
		}
	}

	private void taken() {
		if (this.netty != null) {
			this.netty.whenWritable(this::becomeReady);
		}
		else {
			becomeReady();
		}
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void becomeReady() {
		this.ready = true;
		this.listener.thenAccept(Listener::onReady);
	}

	/** WebFlux does not tell the protocol. */
	@Override
	public boolean mayBlock() {
		return isOfTomcat();
	}

	@Override
	public boolean showsProgress() {
		return (this.netty != null) ? this.netty.showsProgress() : isOfTomcat();
	}

	private boolean isOfTomcat() {
		return SERVLETS && nativeResponse() instanceof HttpServletResponse servlet
				&& ServletContainers.isOfTomcat(servlet);
	}

	private @Nullable Object nativeResponse() {
		try {
			return ServerHttpResponseDecorator.getNativeResponse(this.response);
		}
		// The response of a test has no server.
		catch (IllegalArgumentException | IllegalStateException ex) {
			return null;
		}
	}

	/**
	 * A writable channel of Netty may still hold 64 kB, and it would wait without end for
	 * a client that does not read them.
	 */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void close() {
		this.over = true;
		NettyChannel channel = this.netty;
		if (channel != null) {
			this.finished.orTimeout(StreamHub.TICK.toNanos(), TimeUnit.NANOSECONDS).exceptionally((timeout) -> {
				channel.disconnect();
				return null;
			});
		}
		this.parts.emitComplete(EmitFailureHandler.FAIL_FAST);
	}

	@Override
	public void refuse(HttpStatus status, String reason) {
		this.answer.complete(Mono.defer(() -> {
			this.response.setStatusCode(status);
			this.response.getHeaders().putAll(Connection.headersOf(status));
			return this.response
				.writeWith(Mono.just(this.response.bufferFactory().wrap(reason.getBytes(StandardCharsets.UTF_8))));
		}));
	}

	/** Any server closes the socket after an error, but logs it. */
	@Override
	public void abort() {
		if (this.over) {
			return;
		}
		try {
			if (this.netty != null) {
				this.netty.disconnect();
			}
			else if (!(SERVLETS && nativeResponse() instanceof HttpServletResponse servlet
					&& ServletContainers.closeSocket(servlet))) {
				this.aborted.completeExceptionally(new IOException("The client of a stream does not read"));
			}
		}
		catch (IOException | IllegalStateException ex) {
			this.aborted.completeExceptionally(ex);
		}
	}

}
