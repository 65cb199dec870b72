package io.omnipaxos.autoconfigure.stream;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Configuration properties for the server-sent events of a ChangeStream.
 *
 * @param maxClients Number of open streams at which this node refuses further clients. By
 * default, one for each 200 kB of the heap.
 * @param heartbeat Time without an event after which a stream sends a comment, so that
 * proxies keep it open.
 * @param writeTimeout Time after which a client is disconnected if its connection takes
 * no more data.
 */
@ConfigurationProperties("omnipaxos.change-streams")
record ChangeStreamProperties(@Nullable Integer maxClients, @DefaultValue("10s") Duration heartbeat,
		@DefaultValue("30s") Duration writeTimeout) {

	/** A request takes about half of this in Tomcat. */
	private static final long HEAP_PER_CLIENT = 200_000;

	ChangeStreamProperties {
		if (maxClients != null && maxClients < 1) {
			throw invalid("max-clients", maxClients, "must be at least 1");
		}
		checkTime("heartbeat", heartbeat);
		checkTime("write-timeout", writeTimeout);
	}

	long limit() {
		return (this.maxClients != null) ? this.maxClients : Runtime.getRuntime().maxMemory() / HEAP_PER_CLIENT;
	}

	private static void checkTime(String name, Duration time) {
		if (time.compareTo(StreamHub.TICK) < 0) {
			throw invalid(name, time, "must be at least a second. Write it with a unit, such as 10s");
		}
	}

	private static InvalidConfigurationPropertyValueException invalid(String name, Object value, String reason) {
		return new InvalidConfigurationPropertyValueException("omnipaxos.change-streams." + name, value, reason);
	}

}
