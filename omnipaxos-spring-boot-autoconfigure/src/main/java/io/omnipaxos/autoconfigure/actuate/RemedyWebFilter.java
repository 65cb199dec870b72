package io.omnipaxos.autoconfigure.actuate;

import java.nio.charset.StandardCharsets;

import io.omnipaxos.autoconfigure.actuate.Remedies.Answer;
import io.omnipaxos.autoconfigure.actuate.Remedies.Caller;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.core.Ordered;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Offers the {@link Remedies} in Spring WebFlux.
 *
 * @param remedies answers
 * @param path path of the endpoint in the application
 * @param forwarded whether the addresses of a request may come from its headers
 */
record RemedyWebFilter(Remedies remedies, String path, boolean forwarded) implements WebFilter, Ordered {

	/** Runs before Spring Security, whatever its order is. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpRequest request = exchange.getRequest();
		HttpHeaders headers = request.getHeaders();
		String log = Remedies.logIn(request.getPath().pathWithinApplication().value(), this.path);
		if (log == null || !Remedies.mayBe(request.getMethod().name(), headers.getFirst(HttpHeaders.CONTENT_TYPE),
				headers.getContentLength())) {
			return chain.filter(exchange);
		}
		Caller caller = new Caller(headers::getFirst, this.forwarded ? null : request.getRemoteAddress(),
				request.getLocalAddress());
		return DataBufferUtils.join(request.getBody(), Remedies.MAX_BYTES)
			.map(RemedyWebFilter::bytesOf)
			.publishOn(Schedulers.boundedElastic())
			.flatMap((body) -> this.remedies.answer(log, body, caller)
				.map((answer) -> write(answer, exchange.getResponse()))
				.orElseGet(() -> chain.filter(replayed(exchange, body))));
	}

	private static byte[] bytesOf(DataBuffer buffer) {
		byte[] bytes = new byte[buffer.readableByteCount()];
		buffer.read(bytes);
		DataBufferUtils.release(buffer);
		return bytes;
	}

	private static Mono<Void> write(Answer answer, ServerHttpResponse response) {
		response.setRawStatusCode(answer.status());
		response.getHeaders().setContentType(MediaType.APPLICATION_JSON);
		return response
			.writeWith(Mono.just(response.bufferFactory().wrap(answer.json().getBytes(StandardCharsets.UTF_8))));
	}

	private static ServerWebExchange replayed(ServerWebExchange exchange, byte[] body) {
		return exchange.mutate().request(new ServerHttpRequestDecorator(exchange.getRequest()) {

			@Override
			public Flux<DataBuffer> getBody() {
				return Flux.just(exchange.getResponse().bufferFactory().wrap(body));
			}

		}).build();
	}

}
