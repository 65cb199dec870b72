package io.omnipaxos.bucket4j;

import java.time.Duration;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;

/** An application with nothing but the starter. */
@EnableAutoConfiguration
class Limits {

	/** Returns a bucket that is not refilled during a test. */
	@SuppressWarnings("unchecked")
	static Bucket bucket(ApplicationContext node, String key, long tokens) {
		ProxyManager<String> buckets = node.getBean(ProxyManager.class);
		return buckets.getProxy(key, () -> daily(tokens));
	}

	static BucketConfiguration daily(long tokens) {
		return BucketConfiguration.builder()
			.addLimit((limit) -> limit.capacity(tokens).refillIntervally(tokens, Duration.ofDays(1)))
			.build();
	}

}
