package io.omnipaxos.autoconfigure.discovery;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLeaderAutoConfiguration;
import io.omnipaxos.autoconfigure.lock.OmniPaxosLockAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.work.OmniPaxosWorkAutoConfiguration;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.test.internal.Patience;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.Mockito;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application is a node if one of its beans can't be made without.
 */
@Tag("full")
class OmniPaxosDiscoveryAutoConfigurationTests {

	private static final String KUBERNETES = "spring.main.cloud-platform=kubernetes";

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(OmniPaxosAutoConfiguration.class,
				OmniPaxosDiscoveryAutoConfiguration.class, OmniPaxosJdbcStorageAutoConfiguration.class,
				OmniPaxosLeaderAutoConfiguration.class, OmniPaxosLockAutoConfiguration.class,
				OmniPaxosLogAutoConfiguration.class, OmniPaxosWorkAutoConfiguration.class))
		.withBean("words", EntryType.class, () -> EntryType.of(String.class));

	@ParameterizedTest
	@ValueSource(classes = { ByConstructor.class, ByField.class, ByMethod.class, ByBeanMethod.class, ByRole.class,
			ByWork.class, ByDurableMethod.class })
	void isANodeWhereABeanRequiresOne(Class<?> user) {
		this.contextRunner.withUserConfiguration(user)
			.run((context) -> assertThat(context).hasSingleBean(OmniPaxosNode.class));
	}

	@ParameterizedTest
	@ValueSource(classes = { IfAvailable.class, IfPresent.class, IfNotNull.class, WithItsOwn.class })
	void isNoNodeWhereNoBeanDoes(Class<?> user) {
		this.contextRunner.withUserConfiguration(user)
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(OmniPaxosNode.class));
	}

	@Test
	void isANodeWhereItSaysHowItFindsOthers() {
		this.contextRunner.withPropertyValues("omnipaxos.cluster.discovery=directory")
			.run((context) -> assertThat(context).hasSingleBean(OmniPaxosNode.class));
	}

	/** Whatever its settings say: they are for the instances that run elsewhere. */
	@Test
	void aTestHasAClusterOfItsOwnInMemory() {
		this.contextRunner.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.datasource.generate-unique-name=true", "omnipaxos.cluster.nodes=1,2,3",
					"spring.application.name=My shop!")
			.withUserConfiguration(ByConstructor.class)
			.run((context) -> {
				assertThat(context).getBean(StorageFactory.class).isInstanceOf(MemoryStorageFactory.class);
				assertThat(context.getBean(OmniPaxosNode.class).clusterName()).isEqualTo("My-shop-7cad1897");
				assertThat(context.getBean(ByConstructor.class).words().append("a")).succeedsWithin(Patience.LIMIT);
			});
	}

	@Test
	void containersHaveToSayHowTheyFindEachOther() {
		assertRefused("omnipaxos.cluster.discovery", KUBERNETES);
	}

	@Test
	void aContainerWithADatabaseServerIsToldToUseIt() {
		assertRefused("must be 'database'", KUBERNETES, "spring.datasource.url=jdbc:h2:tcp://127.0.0.1:1/shop");
		assertRefused("must be 'dns:'", KUBERNETES, "spring.datasource.url=jdbc:h2:mem:shop");
	}

	/** Each machine would be a cluster. */
	@Test
	void aMisplacedSettingForTheModeIsNoticed() {
		assertRefused("is probably meant by 'omnipaxos.cluster.discovery.dns'",
				"omnipaxos.cluster.discovery.dns=shop-peers");
		assertRefused("is probably meant by 'omnipaxos.pid'", "omnipaxos.pid=2");
		assertRefused("because 'omnipaxos.cluster.founders' is set", "omnipaxos.cluster.founders=3");
	}

	@Test
	void aMissingNumberIsNoticed() {
		assertRefused("because 'omnipaxos.cluster.nodes' is set", "omnipaxos.cluster.nodes=1,2,3");
		assertRefused("because 'omnipaxos.storage.type' is set", "omnipaxos.storage.type=jdbc");
		assertRefused("because 'omnipaxos.peers' is set", "omnipaxos.peers.1=http://kv-1:8080");
	}

	/** It would be ignored, and each instance would be a cluster. */
	@Test
	void aListOfAddressesIsNoticed() {
		assertRefused("on one line", "omnipaxos.cluster.discovery[0]=kv-1:8080",
				"omnipaxos.cluster.discovery[1]=kv-2:8080");
	}

	@Test
	void blanksAroundASettingHaveNoMeaning() {
		assertRefused("because 'omnipaxos.storage.type' is set", "omnipaxos.cluster.discovery=directory ",
				"omnipaxos.storage.type=jdbc");
	}

	/** On a thread whose stack does not show that a test runs. */
	private static void assertRefused(String reason, String... properties) {
		SpringApplicationBuilder application = new SpringApplicationBuilder(Application.class)
			.web(WebApplicationType.NONE)
			.properties("spring.datasource.generate-unique-name=true")
			.properties(properties);
		assertThat(CompletableFuture.runAsync(application::run)).failsWithin(Patience.LIMIT)
			.withThrowableThat()
			.havingRootCause()
			.isInstanceOf(InvalidConfigurationPropertyValueException.class)
			.withMessageContaining(reason);
	}

	@SpringBootConfiguration
	@EnableAutoConfiguration
	static class Application {

		@Bean
		EntryType<String> words() {
			return EntryType.of(String.class);
		}

		@Bean
		ByConstructor user(ReplicatedLog<String> words) {
			return new ByConstructor(words);
		}

	}

	record ByConstructor(ReplicatedLog<String> words) {
	}

	static class ByField {

		@Autowired
		private ClusterLocks locks;

	}

	static class ByMethod {

		@Autowired
		void use(ReplicatedLog<String> words) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	static class ByBeanMethod {

		@Bean
		StringBuilder user(ClusterLocks locks) {
			return new StringBuilder();
		}

	}

	static class ByRole {

		@OnLeader
		@Scheduled(fixedDelay = 1000)
		void work() {
		}

	}

	record ByWork(DurableWork work) {
	}

	static class ByDurableMethod {

		@Durable
		void fulfil(String sku, Steps steps) {
		}

	}

	record IfAvailable(ObjectProvider<ReplicatedLog<String>> words) {
	}

	record IfPresent(Optional<ClusterLocks> locks) {
	}

	record IfNotNull(@Nullable ClusterLocks locks) {
	}

	@Configuration(proxyBeanMethods = false)
	static class WithItsOwn {

		@Bean
		ClusterLocks locks() {
			return Mockito.mock(ClusterLocks.class);
		}

		@Bean
		StringBuilder user(ClusterLocks locks) {
			return new StringBuilder();
		}

	}

}
