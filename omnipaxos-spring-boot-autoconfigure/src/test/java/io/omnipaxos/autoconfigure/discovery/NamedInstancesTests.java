package io.omnipaxos.autoconfigure.discovery;

import java.net.URI;
import java.time.Duration;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class NamedInstancesTests {

	private static final StreamPlace PLACE = new StreamPlace("http", 8080, "/shop");

	/** The JVM would answer from its cache. */
	@ParameterizedTest
	@CsvSource({ "shop-peers, 500", "Shop-Peers.svc, 500", "app, 4000" })
	void spellingsChangeEvenlyAndReturnOnlyAfterHalfAMinute(String typed, long periodMillis) {
		DnsName name = new DnsName(typed);

		assertThat(LongStream.rangeClosed(0, 30_000 / periodMillis)
			.mapToObj((period) -> name.spelling(Duration.ofMillis(50_000 + period * periodMillis))))
			.doesNotHaveDuplicates()
			.allSatisfy((spelling) -> assertThat(spelling).isEqualToIgnoringCase(typed));
	}

	@Test
	void anAddressWithASchemeHasThePathOfThisInstanceUnlessItEndsWithASlash() throws Exception {
		assertThat(NamedInstances.of("http://kv-1:81,http://kv-2/", PLACE, 2).addresses())
			.containsExactly(URI.create("http://kv-1:81/shop"), URI.create("http://kv-2"));
	}

	@Test
	void aCommaAtTheEndMeansNothing() {
		assertThat(NamedInstances.of("dns:shop-peers, ", PLACE, 3)).hasToString("dns:shop-peers");
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void fewerAddressesThanFoundersAreNamedInAWarning(CapturedOutput output) {
		NamedInstances.of("kv-1,kv-2,kv-2", PLACE, 3);

		assertThat(output).contains("has 2 addresses", "can only join");
	}

	@Test
	void anAddressHasThePortAndPathOfThisInstanceUnlessItSaysMore() throws Exception {
		assertThat(NamedInstances.of("kv-1, kv-2:81,[::1]:82,https://kv-3/x/", PLACE, 3).addresses()).containsExactly(
				URI.create("http://kv-1:8080/shop"), URI.create("http://kv-2:81/shop"),
				URI.create("http://[::1]:82/shop"), URI.create("https://kv-3/x"));
	}

	@Test
	void aHostNameStandsForAllOfItsAddresses() throws Exception {
		assertThat(NamedInstances.of("dns:localhost:81", PLACE, 3).addresses())
			.contains(URI.create("http://127.0.0.1:81/shop"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "dns:a b", "dns:a:99999", "kv-1,,kv-2", "kv_1:8080", "[1:2]:80", "kv-1:99999",
			"http://kv 1", "http://kv-1:99999", "ftp://kv-1", "http://" })
	void whatIsNoAddressIsRefused(String text) {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> NamedInstances.of(text, PLACE, 3))
			.withMessageContaining("omnipaxos.cluster.discovery");
	}

	/** Each instance would take the address of the service for its own. */
	@Test
	void theNameOfAServiceIsRefusedAsAnAddress() {
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> NamedInstances.of("shop-peers", PLACE, 3))
			.withMessageContaining("write 'dns:' before it");
	}

	@Test
	void aClusterOfOneNeedsOneAddress() throws Exception {
		assertThat(NamedInstances.of("kv-1", PLACE, 1).addresses())
			.containsExactly(URI.create("http://kv-1:8080/shop"));
	}

	/** The application may have HTTPS, and this port not, or the reverse. */
	@Test
	void aSeparatePortHasTlsAsItsOwnSettingsSay() {
		MockEnvironment environment = new MockEnvironment().withProperty("omnipaxos.transport.port", "7000")
			.withProperty("server.ssl.bundle", "web")
			.withProperty("server.servlet.context-path", "/shop");
		assertThat(StreamPlace.of(environment)).isEqualTo(new StreamPlace("http", 7000, ""));
		environment.setProperty("omnipaxos.transport.ssl.bundle", "nodes");

		assertThat(StreamPlace.of(environment)).isEqualTo(new StreamPlace("https", 7000, ""));
	}

	@Test
	void aRandomPortIsRefusedWithTheNameOfItsProperty() {
		MockEnvironment environment = new MockEnvironment().withProperty("server.port", "0");
		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> StreamPlace.withKnownPort(environment))
			.withMessageContaining("server.port");
		environment.withProperty("server.port", "8080").withProperty("omnipaxos.transport.port", "0");

		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> StreamPlace.withKnownPort(environment))
			.withMessageContaining("omnipaxos.transport.port");
	}

	@Test
	void membersWithNumbersAreRefused() {
		MockEnvironment environment = new MockEnvironment().withProperty("omnipaxos.cluster.discovery", "kv-1,kv-2");
		OmniPaxosNetworkAutoConfiguration.checkSettings(environment);
		environment.setProperty("omnipaxos.cluster.nodes", "1,2");

		assertThatExceptionOfType(InvalidConfigurationPropertyValueException.class)
			.isThrownBy(() -> OmniPaxosNetworkAutoConfiguration.checkSettings(environment))
			.withMessageContaining("omnipaxos.server.pid");
	}

}
