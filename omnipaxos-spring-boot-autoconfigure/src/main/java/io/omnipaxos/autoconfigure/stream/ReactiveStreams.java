package io.omnipaxos.autoconfigure.stream;

import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.core.MethodParameter;
import org.springframework.core.Ordered;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.codec.Encoder;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.EncoderHttpMessageWriter;
import org.springframework.http.codec.JacksonCodecSupport;
import org.springframework.http.codec.ServerCodecConfigurer;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.server.ServerWebExchange;

/** Answers with the {@link ChangeStream} that a controller of WebFlux returns. */
record ReactiveStreams(StreamHub hub) implements HandlerResultHandler, Ordered {

	/** Returns the format that writes with the codecs of the controllers. */
	static EventFormat format(Supplier<ServerCodecConfigurer> codecs) {
		return new EventFormat((value, view) -> write(value, view, codecs.get()));
	}

	@SuppressWarnings("unchecked")
	private static byte[] write(Object value, @Nullable Class<?> view, ServerCodecConfigurer codecs) {
		ResolvableType type = ResolvableType.forClass(value.getClass());
		Encoder<Object> json = (Encoder<Object>) codecs.getWriters()
			.stream()
			.filter(EncoderHttpMessageWriter.class::isInstance)
			.map((writer) -> ((EncoderHttpMessageWriter<?>) writer).getEncoder())
			.filter((encoder) -> encoder.getEncodableMimeTypes().contains(MediaType.APPLICATION_JSON)
					&& encoder.canEncode(type, MediaType.APPLICATION_JSON))
			.findFirst()
			.orElseThrow(() -> new IllegalStateException("No encoder writes JSON for " + value.getClass()));
		DataBuffer buffer = json.encodeValue(value, DefaultDataBufferFactory.sharedInstance, type,
				MediaType.APPLICATION_JSON,
				EventFormat.hints(view, JacksonCodecSupport.JSON_VIEW_HINT, json instanceof JacksonCodecSupport));
		byte[] bytes = new byte[buffer.readableByteCount()];
		buffer.read(bytes);
		return bytes;
	}

	/** Spring's handlers would write the stream as JSON. */
	@Override
	public int getOrder() {
		return -1;
	}

	@Override
	public boolean supports(HandlerResult result) {
		if (adapterOf(result.getReturnValue()) == null) {
			return Answer.isStream(result.getReturnValue());
		}
		// The declared type of a suspending function is already that of its result.
		ResolvableType declared = result.getReturnType();
		return isStream(declared) || isStream(declared.getGeneric());
	}

	private static boolean isStream(ResolvableType type) {
		return ((type.resolve() == ResponseEntity.class) ? type.getGeneric() : type).resolve() == ChangeStream.class;
	}

	private static @Nullable ReactiveAdapter adapterOf(@Nullable Object value) {
		return (value != null) ? ReactiveAdapterRegistry.getSharedInstance().getAdapter(null, value) : null;
	}

	@Override
	public Mono<Void> handleResult(ServerWebExchange exchange, HandlerResult result) {
		Object returned = result.getReturnValue();
		ReactiveAdapter adapter = adapterOf(returned);
		Mono<Object> value = (adapter != null) ? Mono.from(adapter.toPublisher(returned)) : Mono.justOrEmpty(returned);
		return value.flatMap((one) -> answer(exchange, one, result.getReturnTypeSource()));
	}

	private Mono<Void> answer(ServerWebExchange exchange, Object value, MethodParameter returned) {
		ServerHttpResponse response = exchange.getResponse();
		if (value instanceof ResponseEntity<?> entity && !entity.hasBody()) {
			response.setStatusCode(entity.getStatusCode());
			response.getHeaders().putAll(entity.getHeaders());
			return Mono.empty();
		}
		Answer answer = Answer.of(value, returned);
		response.setStatusCode(answer.status());
		response.getHeaders().putAll(answer.headers());
		if (HttpMethod.HEAD.equals(exchange.getRequest().getMethod())) {
			return Mono.empty();
		}
		String last = exchange.getRequest().getHeaders().getFirst(Answer.LAST_EVENT_ID);
		return new ReactiveConnection(response).start((connection) -> this.hub.open(answer.stream(), last, connection));
	}

}
