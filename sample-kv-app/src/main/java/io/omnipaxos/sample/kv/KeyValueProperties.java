package io.omnipaxos.sample.kv;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the sample.
 *
 * @param dataDir Directory of the database files.
 * @param timeout Maximum time that a request waits for the cluster.
 */
@ConfigurationProperties("kv")
public record KeyValueProperties(@DefaultValue("./data") String dataDir, @DefaultValue("5s") Duration timeout) {

	/**
	 * Lets a future fail with a {@link java.util.concurrent.TimeoutException} after the
	 * timeout.
	 */
	public <T> CompletableFuture<T> inTime(CompletableFuture<T> future) {
		return future.orTimeout(this.timeout.toMillis(), TimeUnit.MILLISECONDS);
	}

}
