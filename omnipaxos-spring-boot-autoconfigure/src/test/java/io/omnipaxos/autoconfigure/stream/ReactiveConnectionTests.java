package io.omnipaxos.autoconfigure.stream;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.reactivestreams.Publisher;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.http.server.reactive.ServerHttpResponseDecorator;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;

import static org.assertj.core.api.Assertions.assertThat;

class ReactiveConnectionTests {

	/**
	 * Which part overtakes another depends on when the server asks, so this test asks.
	 */
	@Test
	void writesKeepTheirOrderBehindAFilterWithFlatMap() {
		SlowServer server = new SlowServer();
		ReactiveConnection connection = new ReactiveConnection(
				new ServerHttpResponseDecorator(new MockServerHttpResponse()) {

					@Override
					public Mono<Void> writeAndFlushWith(Publisher<? extends Publisher<? extends DataBuffer>> body) {
						Flux.from(body).flatMap((part) -> part).subscribe(server);
						return Mono.never();
					}

				});
		connection.start((opened) -> null).subscribe();
		List<String> writes = IntStream.range(0, 1000).mapToObj(String::valueOf).toList();

		for (String write : writes) {
			for (int asked = 0; asked < 1000 && !connection.isReady(); asked += 3) {
				server.request(3);
			}
			assertThat(connection.isReady()).isTrue();
			connection.write(write.getBytes(StandardCharsets.UTF_8));
		}
		assertThat(server.received).hasSizeLessThan(writes.size());
		server.requestUnbounded();

		assertThat(server.received).isEqualTo(writes);
	}

	private static final class SlowServer extends BaseSubscriber<DataBuffer> {

		final List<String> received = new ArrayList<>();

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
			// It asks for nothing until it is told to.
		}

		@Override
		protected void hookOnNext(DataBuffer buffer) {
			this.received.add(buffer.toString(StandardCharsets.UTF_8));
		}

	}

}
