package io.omnipaxos.autoconfigure.internal.settings;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** A key that sets nothing is found, and no key that does. */
class UnknownPropertyTests {

	@ParameterizedTest
	@CsvSource(textBlock = """
			omnipaxos.cluster.discovry,         omnipaxos.cluster.discovery,  true
			omnipaxos.discovery,                omnipaxos.cluster.discovery,  true
			omnipaxos.discovery.dns,            omnipaxos.cluster.discovery,  true
			omnipaxos.cluster.discovery.dns,    omnipaxos.cluster.discovery,  true
			spring.omnipaxos.cluster.discovery, omnipaxos.cluster.discovery,  true
			server.omnipaxos.cluster.discovery, omnipaxos.cluster.discovery,  false
			spring.jpa.omnipaxos.server.pid,    omnipaxos.server.pid,         false
			omnipaxo.cluster.discovery,         omnipaxos.cluster.discovery,  true
			omnipaxo.discovery,                 omnipaxos.cluster.discovery,  true
			omnipaxoss.cluster.discovery,       omnipaxos.cluster.discovery,  true
			omnipaxso.cluster.discovry,         omnipaxos.cluster.discovery,  true
			omnipaxos.server.discovery,         omnipaxos.cluster.discovery,  true
			OMNIPAXOS_CLUSTER_DISCOVREY,        omnipaxos.cluster.discovery,  true
			SPRING_OMNIPAXOS_CLUSTER_DISCOVERY, omnipaxos.cluster.discovery,  true
			omnipaxo.configFile,                omnipaxos.config-file,        true
			OMNIPAXO_CONFIG_FILE,               omnipaxos.config-file,        true
			omipaxos.server.pid,                omnipaxos.server.pid,         true
			OMNI_PAXOS_CLUSTER_DISCOVERY,       omnipaxos.cluster.discovery,  true
			OMNIPAXOS_DISCOVERY,                omnipaxos.cluster.discovery,  true
			omnipaxos.secret,                   omnipaxos.transport.secret,   true
			omnipaxos.storage.path,             omnipaxos.storage.file.path,  true
			omnipaxos.retention,                omnipaxos.retain,             true
			omnipaxos.retention.keyValue,       omnipaxos.retain,             true
			omnipaxos.log.retension.workItem,   omnipaxos.retain,             true
			OMNIPAXOS_RETENTION_KEYVALUE,       omnipaxos.retain,             false
			omnipaxos.wrok.retention,           omnipaxos.work.retention,     true
			omnipaxos.workflows.retention,      omnipaxos.work.retention,     true
			OMNIPAXOS_ELECTION_TIME,            omnipaxos.election-timeout,   false
			""")
	void anUnknownKeyHasTheNearestProperty(String key, String nearest, boolean misspelt) {
		assertThat(UnknownProperty.in(environment(key, "1")))
			.containsExactly(new UnknownProperty(key, nearest, misspelt));
	}

	@ParameterizedTest
	@ValueSource(strings = { "omnipaxos.cluster.replace-after", "omnipaxos.cluster.replaceAfter",
			"omnipaxos.cluster.replace_after", "OMNIPAXOS_CLUSTER_REPLACEAFTER", "OMNIPAXOS_CLUSTER_REPLACE_AFTER",
			"omnipaxos.peers.2", "omnipaxos.peers[2]", "OMNIPAXOS_PEERS_2", "omnipaxos.cluster.nodes[0]",
			"OMNIPAXOS_CLUSTER_NODES_0_", "omnipaxos.cluster.begun-in[omnipaxos.locks]",
			"OMNIPAXOS_CLUSTER_BEGUNIN_KEYVALUE", "omnipaxos.storage.jdbc.initialize-schema",
			"logging.level.io.omnipaxos", "management.health.omnipaxos.enabled" })
	void everySpellingThatSpringBootBindsIsKnown(String key) {
		assertThat(UnknownProperty.in(environment(key, "1"))).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "OMNIPAXOS_SERVICE_HOST,10.0.0.1", "OMNIPAXOS_KV_SERVICE_PORT_HTTP,80",
			"OMNIPAXOS_PORT,tcp://10.0.0.1:80", "OMNIPAXOS_KV_PORT_80_TCP_ADDR,10.0.0.1" })
	void theVariablesOfAKubernetesServiceAreNoSettings(String key, String value) {
		assertThat(UnknownProperty.in(environment(key, value))).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "omnipaxos-ui.config-file", "omnipaxos-a.server.pid", "OMNIPAXOS1_SERVER_PID",
			"omnitaxes.discovery", "omni", "shop.omnipaxos.url", "SHOP_OMNIPAXOS_SERVER_PID" })
	void theKeysOfTheApplicationMayResembleThePrefix(String key) {
		assertThat(UnknownProperty.in(environment(key, "1"))).isEmpty();
	}

	/** A misspelt one may stop the start. */
	@ParameterizedTest
	@ValueSource(strings = { "OMNIPAXOS_UI_CONFIG_FILE", "OMNIPAXOS_UI_CONFIGFILE", "OMNIPAXOS_UI_DISCOVERY",
			"OMNIPAXOS_DISCOVERY_URL", "OMNIPAXOS_PID_FILE", "OMNIPAXOS_SERVER_IP", "OMNIPAXOS_UID",
			"OMNIPAXOS_1_SERVER_PID" })
	void aVariableWithAnotherWordIsUnknownButNotMisspelt(String key) {
		assertThat(UnknownProperty.in(environment(key, "1"))).extracting(UnknownProperty::misspelt)
			.containsExactly(false);
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "OMNIPAXOS_CLUSTER_DISCOVERY_DNS", "OMNIPAXOS_TRANSPORT_DISCOVERY", "OMNIPAXOS_CLUSTER_PID" })
	void aVariableInTheWrongGroupOrBelowItsPropertyIsMisspelt(String key) {
		assertThat(UnknownProperty.in(environment(key, "1"))).extracting(UnknownProperty::misspelt)
			.containsExactly(true);
	}

	@ParameterizedTest
	@CsvSource({ "omnipaxos.cluster.mode, database, true", "OMNIPAXOS_DISCOVERY_URL, dns:shop-peers, true",
			"cluster.discovery, dns:shop-peers, false" })
	void aKeyWithTheValueOfADiscoveryIsMeantAsThat(String key, String value, boolean misspelt) {
		assertThat(UnknownProperty.in(environment(key, value)))
			.containsExactly(new UnknownProperty(key, "omnipaxos.cluster.discovery", misspelt));
	}

	@Test
	void aVariableThatAPlaceholderNamesIsInUse() {
		assertThat(UnknownProperty.in(environment("OMNIPAXOS_SECRET", "hidden")
			.withProperty("omnipaxos.transport.secret", "${OMNIPAXOS_SECRET:none}"))).isEmpty();
	}

	@Test
	void anImportedSecretThatCannotBeReadIsIgnored(@TempDir Path secrets) throws IOException {
		Path token = Files.writeString(secrets.resolve("token"), "of another user");
		MockEnvironment environment = environment("omnipaxos.discovery", "database");
		environment.getPropertySources().addLast(new ConfigTreePropertySource("secrets", secrets));
		Files.delete(token);

		assertThat(UnknownProperty.in(environment)).extracting(UnknownProperty::key)
			.containsExactly("omnipaxos.discovery");
	}

	private static MockEnvironment environment(String key, String value) {
		MockEnvironment environment = new MockEnvironment();
		if (key.contains(".")) {
			return environment.withProperty(key, value);
		}
		environment.getPropertySources().addFirst(new SystemEnvironmentPropertySource("variables", Map.of(key, value)));
		return environment;
	}

}
