package io.omnipaxos.autoconfigure.discovery;

import java.net.URI;
import java.util.Map;

import io.omnipaxos.http.Discovery;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.discovery.simple.SimpleDiscoveryClientAutoConfiguration;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.commons.util.UtilAutoConfiguration;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/** Spring Cloud has a registry in the settings of the application. */
class ServiceInstancesTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(UtilAutoConfiguration.class, SimpleDiscoveryClientAutoConfiguration.class))
		.withUserConfiguration(SpringCloudConfiguration.class)
		.withPropertyValues("spring.cloud.discovery.client.simple.instances.shop[0].uri=http://kv-1:8081",
				"spring.cloud.discovery.client.simple.instances.shop[1].uri=http://kv-2:8082",
				"spring.cloud.discovery.client.simple.instances.other[0].uri=http://kv-3:8083",
				"omnipaxos.cluster.discovery=service:shop");

	@Test
	void instancesOfAServiceAreFoundWithTheirPorts() {
		this.contextRunner.withPropertyValues("server.port=0", "server.servlet.context-path=/shop")
			.run((context) -> assertThat(context.getBean(Discovery.class).addresses())
				.containsExactly(URI.create("http://kv-1:8081/shop"), URI.create("http://kv-2:8082/shop")));
	}

	@Test
	void aSeparatePortOfTheStreamsIsNotInTheRegistry() {
		this.contextRunner.withPropertyValues("omnipaxos.transport.port=9090")
			.run((context) -> assertThat(context.getBean(Discovery.class).addresses())
				.containsExactly(URI.create("http://kv-1:9090"), URI.create("http://kv-2:9090")));
	}

	/** Instances that wait for each other are not healthy. */
	@Test
	void aRegistryThatNamesNoInstanceMayLeaveOutThoseThatStart() {
		this.contextRunner.withPropertyValues("omnipaxos.cluster.discovery=service:absent")
			.run((context) -> assertThatIOException().isThrownBy(context.getBean(Discovery.class)::addresses)
				.withMessageContaining("not healthy yet"));
	}

	@Test
	void anInstanceKnowsItsAddressBeforeTheRegistryNamesIt() {
		this.contextRunner.withBean(Registration.class, () -> new OwnRegistration("kv-9", 8089))
			.run((context) -> assertThat(context.getBean(Discovery.class).ownAddress())
				.contains(URI.create("http://kv-9:8089")));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void eurekasHealthCheckIsNamedInAWarning(CapturedOutput output) {
		this.contextRunner.withPropertyValues("eureka.client.healthcheck.enabled=true")
			.run((context) -> assertThat(output).contains("Eureka hides instances"));
	}

	@Test
	void blanksAroundASettingHaveNoMeaning() {
		Map<String, Object> variables = Map.of("OMNIPAXOS_CLUSTER_DISCOVERY", " service:shop ");
		this.contextRunner
			.withInitializer((context) -> context.getEnvironment()
				.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("variables", variables)))
			.run((context) -> assertThat(context.getBean(Discovery.class).addresses()).hasSize(2));
	}

	@Test
	void otherDiscoveryDoesNotAskSpringCloud() {
		this.contextRunner.withPropertyValues("omnipaxos.cluster.discovery=kv-1,kv-2")
			.run((context) -> assertThat(context).hasNotFailed().doesNotHaveBean(Discovery.class));
	}

	private static final class OwnRegistration extends DefaultServiceInstance implements Registration {

		OwnRegistration(String host, int port) {
			super(host, "shop", host, port, false);
		}

	}

}
