package com.example.ratelimits;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import com.giffing.bucket4j.spring.boot.starter.config.cache.SyncCacheResolver;
import com.giffing.bucket4j.spring.boot.starter.context.metrics.MetricBucketListener;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.TokensInheritanceStrategy;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@SpringBootTest(classes = RateLimitFilterTests.Application.class,
		webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
		properties = { "server.address=127.0.0.1", "bucket4j.enabled=true", "bucket4j.cache-to-use=omnipaxos",
				"bucket4j.filters[0].url=/search.*", "bucket4j.filters[0].rate-limits[0].cache-key=getRemoteAddr()",
				"bucket4j.filters[0].rate-limits[0].bandwidths[0].capacity=2",
				"bucket4j.filters[0].rate-limits[0].bandwidths[0].time=1",
				"bucket4j.filters[0].rate-limits[0].bandwidths[0].unit=hours" })
class RateLimitFilterTests {

	private final HttpClient client = HttpClient.newHttpClient();

	@LocalServerPort
	private int port;

	@Test
	void filterRefusesTheRequestBeyondTheLimit() {
		assertThat(IntStream.range(0, 20).map((request) -> get("/api/orders").statusCode())).containsOnly(404);
		HttpResponse<Void> refused = get("/api/orders");
		assertThat(refused.statusCode()).isEqualTo(429);
		assertThat(refused.headers().firstValueAsLong("Retry-After").orElseThrow()).isBetween(1L, 3600L);
		assertThat(get("/index.html").statusCode()).isEqualTo(404);
	}

	@Test
	void filterOfTheBucket4jStarterUsesTheSharedBuckets() {
		assertThat(IntStream.range(0, 3).map((request) -> get("/search").statusCode())).containsExactly(404, 404, 429);
	}

	@Test
	void changedLimitOfAConfiguredFilterHoldsForKnownClients(@Autowired SyncCacheResolver buckets) {
		assertThat(IntStream.of(1, 1, 2, 2, 2).mapToObj((capacity) -> grants(buckets, capacity))).containsExactly(true,
				false, true, true, false);
	}

	private static boolean grants(SyncCacheResolver buckets, int capacity) {
		BucketConfiguration daily = BucketConfiguration.builder()
			.addLimit((limit) -> limit.capacity(capacity).refillIntervally(capacity, Duration.ofDays(1)))
			.build();
		MetricBucketListener listener = new MetricBucketListener("buckets", List.of(), List.of(), List.of());
		return buckets.resolve("buckets")
			.tryConsumeAndReturnRemaining("ann", 1, false, daily, listener, 1, TokensInheritanceStrategy.RESET)
			.getRateLimitResult()
			.isConsumed();
	}

	private HttpResponse<Void> get(String path) {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path)).build();
		return this.client.sendAsync(request, HttpResponse.BodyHandlers.discarding()).join();
	}

	@EnableAutoConfiguration
	@Import(RateLimitFilter.class)
	static class Application {

		/** Outlasts a stall of the machine. */
		@Bean
		ClientSideConfig patience() {
			return ClientSideConfig.getDefault().withRequestTimeout(Duration.ofMinutes(1));
		}

	}

}
