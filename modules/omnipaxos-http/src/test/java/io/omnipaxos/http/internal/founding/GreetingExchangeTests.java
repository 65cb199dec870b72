package io.omnipaxos.http.internal.founding;

import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class GreetingExchangeTests {

	private final GreetingExchange exchange = new GreetingExchange("shop", StreamSettings.DEFAULTS, StreamSecurity.NONE,
			HttpClient::newHttpClient);

	/** A registry may have one for another service. The others must be greeted. */
	@ParameterizedTest
	@ValueSource(strings = { "kv-1:8080", "http://kv_1:8080", "ftp://kv-1", "kv-1" })
	void whatIsNoAddressOfAWebServerOnlyFailsItself(String address) {
		Greeting own = new Greeting(new Ticket(1, 1, 3), "", Set.of(), null, null, null);

		assertThat(this.exchange.greet(address, own)).failsWithin(Duration.ofSeconds(5))
			.withThrowableThat()
			.withMessageContaining("not an HTTP address");
	}

	/** Web servers take 8 KB, with the other headers. */
	@Test
	void hundredsOfInstancesFitInAHeader() {
		Set<Ticket> all = new Random(1).longs(400, 1, 1L << 52)
			.mapToObj((pid) -> new Ticket(pid, 1, 3))
			.collect(Collectors.toSet());
		Set<Ticket> half = all.stream().filter((one) -> one.pid() % 2 == 0).collect(Collectors.toSet());
		Ticket own = all.iterator().next();

		assertThat(this.exchange
			.write(new Greeting(own, "http://10.244.123.234:8080", all, new Greeting.Pledge(all, half), null, null)))
			.hasSizeLessThan(7_500);
	}

	@Test
	void clocksThatAreSetBackDoNotKeepInstancesApart() {
		long hour = Duration.ofHours(1).toMillis();
		assertThat(this.exchange.isNew(7, hour, hour)).isTrue();
		assertThat(this.exchange.isNew(7, hour - 1, hour)).isFalse();

		assertThat(this.exchange.isNew(7, 1, 1)).isTrue();
	}

}
