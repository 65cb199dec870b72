package io.omnipaxos.autoconfigure;

import java.util.List;

import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Invalid settings are refused with the name of the property and a solution. */
class OmniPaxosPropertiesTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1");

	private final WebApplicationContextRunner webContextRunner = new WebApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosHttpTransportAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1");

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			omnipaxos.server.pid=0 | omnipaxos.server.pid | must be a positive number
			omnipaxos.cluster.nodes= | omnipaxos.cluster.nodes | must list the pids of all nodes
			omnipaxos.cluster.nodes=1, | omnipaxos.cluster.nodes | after its commas
			omnipaxos.cluster.nodes=1,,2 | omnipaxos.cluster.nodes | between
			omnipaxos.cluster.nodes=1,1 | omnipaxos.cluster | twice
			omnipaxos.cluster.nodes=1,-2 | omnipaxos.cluster.nodes | positive
			omnipaxos.cluster.name=a b | omnipaxos.cluster.name | letters
			omnipaxos.cluster.name=caf\u00e9 | omnipaxos.cluster.name | A-Z and a-z
			omnipaxos.cluster.configuration-id=0 | omnipaxos.cluster.configuration-id | positive
			omnipaxos.server.leader-priority=-1 | omnipaxos.server.leader-priority | negative
			omnipaxos.tick-interval=0 | omnipaxos.tick-interval | millisecond
			omnipaxos.election-timeout=1ms | omnipaxos.election-timeout | tick
			omnipaxos.resend-timeout=1ms | omnipaxos.resend-timeout | tick
			omnipaxos.flush-timeout=0 | omnipaxos.flush-timeout | positive
			omnipaxos.batch-size=0 | omnipaxos.batch-size | at least 1
			omnipaxos.storage.snapshot-every=0 | omnipaxos.storage.snapshot-every | at least 1
			omnipaxos.buffer-size=0 | omnipaxos.buffer-size | at least 1
			omnipaxos.limits.max-entry-size=2GB | omnipaxos.limits.max-entry-size | 1GB
			omnipaxos.limits.max-entry-size=1GB | omnipaxos.limits.max-entry-size | must not exceed 515807KB
			omnipaxos.limits.max-undecided=1GB | omnipaxos.limits.max-undecided | must not exceed 1045951KB
			omnipaxos.limits.max-piece=1GB | omnipaxos.limits.max-piece | must not exceed 1030079KB
			omnipaxos.limits.window=0 | omnipaxos.limits.window | positive
			omnipaxos.limits.cache=-1 | omnipaxos.limits.cache | negative
			omnipaxos.shutdown.hand-over-timeout=-1s | omnipaxos.shutdown.hand-over-timeout | negative
			""")
	void refusesWhatMakesNoSense(String setting, String property, String reason) {
		assertRefuses(property, reason, setting);
	}

	/** Property files keep spaces at the end of a line. */
	@ParameterizedTest
	@ValueSource(strings = { "1 2 3", "1, 2 ,3 ", " 1,2 3" })
	void readsWhatIsTypedWithBlanks(String nodes) {
		this.webContextRunner
			.withPropertyValues("omnipaxos.cluster.nodes=" + nodes, "omnipaxos.peer-address= http://kv-{pid}:8080 ",
					"omnipaxos.election-timeout=700ms ", "omnipaxos.transport.allow-unauthenticated=true")
			.run((context) -> {
				OmniPaxosProperties read = context.getBean(OmniPaxosProperties.class);
				assertThat(read.cluster().nodes()).containsExactly(1L, 2L, 3L);
				assertThat(read.addressOf(2)).hasToString("http://kv-2:8080");
				assertThat(read.electionTimeout()).hasMillis(700);
			});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					omnipaxos.server.pid=one | omnipaxos.server.pid | a name that ends with a hyphen
					omnipaxos.server.pid=1 2 | omnipaxos.server.pid | must be a positive number
					omnipaxos.server.pid=kv-0 | omnipaxos.server.pid | 'ordinals.start: 1'
					omnipaxos.server.pid=kv-7d9f8c6b5-x2x9z | omnipaxos.server.pid | like the pod name kv-1
					omnipaxos.peers.2=kv-2:8080 | omnipaxos.peers.2 | http://kv-2:8080
					omnipaxos.peers.2=http://kv_2:8080 | omnipaxos.peers.2 | without an underscore
					omnipaxos.peers.2=http://kv-2:port | omnipaxos.peers.2 | a port number
					omnipaxos.peers.2=http://kv-2:65536 | omnipaxos.peers.2 | up to 65535
					omnipaxos.peers[0]=http://kv-1:8080 | omnipaxos.peers.0 | and not be a list
					omnipaxos.peer-address=http://kv.kv:8080 | omnipaxos.peer-address | must contain {pid}, without a dollar
					omnipaxos.peer-address=http://kv-${pid}.kv:8080 | omnipaxos.peer-address | must contain {pid}, without a dollar
					omnipaxos.peer-address=kv-{pid}.kv:8080 | omnipaxos.peer-address | http://kv-{pid}.kv:8080
					omnipaxos.peer-address=http://kv_{pid}:8080 | omnipaxos.peer-address | without an underscore
					omnipaxos.peer-address=http://kv-{ordinal}-{pid} | omnipaxos.peer-address | must be an address
					""")
	void refusesNamesAndAddressesThatMakeNoSense(String setting, String property, String reason) {
		assertRefuses(property, reason, setting);
	}

	/**
	 * Some of these overflow when they are converted to nanoseconds, or multiplied by
	 * four.
	 */
	@ParameterizedTest
	@CsvSource({ "omnipaxos.tick-interval, 1h", "omnipaxos.election-timeout, 1h", "omnipaxos.resend-timeout, 1h",
			"omnipaxos.flush-timeout, 1h", "omnipaxos.shutdown.hand-over-timeout, 1h",
			"omnipaxos.transport.max-clock-skew, 24h", "omnipaxos.transport.connect-timeout, 24h",
			"omnipaxos.transport.answer-timeout, 24h", "omnipaxos.transport.silence-timeout, 24h",
			"omnipaxos.transport.close-timeout, 24h", "omnipaxos.transport.reconnect.min-backoff, 24h",
			"omnipaxos.transport.reconnect.max-backoff, 24h" })
	void refusesTimesThatAreTooLong(String property, String longest) {
		for (String time : List.of("25h", "30000d", "200000d")) {
			this.webContextRunner.withPropertyValues(property + "=" + time)
				.run((context) -> assertRefused(context.getStartupFailure(), property, "and not exceed " + longest));
		}
		String others = "omnipaxos.tick-interval=1h,omnipaxos.election-timeout=1h,omnipaxos.resend-timeout=1h,"
				+ "omnipaxos.transport.reconnect.max-backoff=24h";
		this.webContextRunner.withPropertyValues(others.split(","))
			.withPropertyValues(property + "=" + longest)
			.run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void refusesQuorumsThatMakeNoSense() {
		String read = "omnipaxos.cluster.flexible-quorum.read-quorum-size";
		String write = "omnipaxos.cluster.flexible-quorum.write-quorum-size";
		assertRefuses(write, "must be set together with 'read-quorum-size', or neither", read + "=1");
		assertRefuses(read, "must be set together with 'write-quorum-size', or neither", write + "=1");
		assertRefuses("omnipaxos.cluster.flexible-quorum", "write quorum", read + "=1", write + "=0");
	}

	/** It is as long as a secret, but not secret: the configuration contains it. */
	@ParameterizedTest
	@ValueSource(strings = { "secret", "second-secret" })
	void refusesAPlaceholderForASecret(String name) {
		String property = "omnipaxos.transport." + name;
		this.webContextRunner.withPropertyValues(property + "=${KV_CLUSTER_SHARED_PEER_SECRET}")
			.run((context) -> assertRefused(context.getStartupFailure(), property,
					"Set the variable or property that it names"));
		this.webContextRunner
			.withPropertyValues("omnipaxos.transport.secret=what every node of this cluster knew",
					property + "=${KV_CLUSTER_SHARED_PEER_SECRET}",
					"KV_CLUSTER_SHARED_PEER_SECRET=what every node of this cluster knows")
			.run((context) -> assertThat(context).hasNotFailed());
	}

	/** Like the pods of a StatefulSet, which share all settings. */
	@ParameterizedTest
	@ValueSource(strings = { "kv-2", "kv-2.kv.default.svc.cluster.local", " order-store-2 ", "2", "0x2" })
	void readsThePidFromTheNameOfAPod(String name) {
		this.webContextRunner
			.withPropertyValues("omnipaxos.server.pid=${HOST_OF_TEST}", "HOST_OF_TEST=" + name,
					"omnipaxos.cluster.nodes=1,2,3", "omnipaxos.peer-address=http://kv-{pid}.kv:8080",
					"omnipaxos.peers.3=http://elsewhere:8080", "omnipaxos.transport.allow-unauthenticated=true")
			.run((context) -> {
				assertThat(context).hasNotFailed();
				OmniPaxosProperties properties = context.getBean(OmniPaxosProperties.class);
				assertThat(properties.server().pid()).isEqualTo(2);
				assertThat(properties.addressOf(1)).hasToString("http://kv-1.kv:8080");
				assertThat(properties.addressOf(3)).hasToString("http://elsewhere:8080");
			});
	}

	private void assertRefuses(String property, String reason, String... settings) {
		this.contextRunner.withPropertyValues(settings)
			.run((context) -> assertRefused(context.getStartupFailure(), property, reason));
	}

	private static void assertRefused(@Nullable Throwable failed, String property, String reason) {
		assertThat(failed).rootCause()
			.isInstanceOfSatisfying(InvalidConfigurationPropertyValueException.class, (failure) -> {
				assertThat(failure.getName()).isEqualTo(property);
				assertThat(failure.getReason()).contains(reason);
			});
	}

	@ParameterizedTest
	@ValueSource(strings = { "omnipaxos.limits.max-entry-size=515807KB", "omnipaxos.limits.max-undecided=1045951KB",
			"omnipaxos.limits.max-piece=1030079KB" })
	void takesWhatFitsTheLongestFrameOfPeerStreams(String setting) {
		this.webContextRunner
			.withPropertyValues(setting, "omnipaxos.transport.max-frame-size=1GB", "omnipaxos.transport.max-queued=1GB")
			.run((context) -> assertThat(context).hasNotFailed());
	}

}
