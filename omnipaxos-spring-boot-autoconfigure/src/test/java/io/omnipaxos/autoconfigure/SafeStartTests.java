package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosNetworkAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.RenamedLogException;
import io.omnipaxos.autoconfigure.internal.Surroundings;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDatabaseAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.Transport.PeerConnection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.WebApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.LifecycleProcessor;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

/** A deployment that would lose data, or let strangers in, is refused with a way out. */
@Tag("full")
class SafeStartTests {

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			textBlock = """
					server.pid=1 cluster.nodes=1                                      | storage.type      | storage.type=memory
					server.pid=1 cluster.nodes=1 storage.type=jdbc                    | storage.type      | storage.type=memory
					cluster.discovery=dns:localhost storage.file.path=DIR             | storage.type      | storage.type=file
					cluster.discovery=database                                        | storage.type      | storage.type=memory
					cluster.discovery=dns:peers storage.type=memory                   | transport.secret  | transport.allow-unauthenticated=true
					cluster.discovery=localhost:1,b:1,localhost:3 storage.type=memory | transport.secret  | transport.secret=SECRET
					server.pid=1 cluster.nodes=1,2 peers.2=http://b storage.type=memory | transport.secret | transport.secret=SECRET
					server.pid=1 cluster.nodes=1 storage.type=memory cluster.discovery=database | cluster.discovery | cluster.discovery=
					""")
	void aSlipIsRefusedUntilItIsCorrected(String settings, String property, String wayOut) {
		withoutStart(settings).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.isInstanceOfSatisfying(InvalidConfigurationPropertyValueException.class,
					(refusal) -> assertThat(refusal.getName()).isEqualTo("omnipaxos." + property)));

		withoutStart(settings + " " + wayOut).run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(strings = { "server.pid=1 cluster.nodes=1", "cluster.discovery=database",
			"server.pid=1 cluster.nodes=1 storage.type=file storage.file.path=DIR/log",
			"server.pid=1 cluster.nodes=1 storage.type=rocksdb storage.rocksdb.path=DIR/log" })
	void aRenamedLogDoesNotStartEmpty(String settings) {
		release(settings, "orders", "idle").run((context) -> append(context, "orders"));
		// A release may drop a log, and restart although its other one is still empty.
		release(settings, "idle").run((context) -> assertThat(context).hasNotFailed());

		for (int attempt = 0; attempt < 2; attempt++) {
			release(settings, "purchases", "idle").run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOfSatisfying(RenamedLogException.class, (refusal) -> assertThat(refusal.remedy())
					.contains("@ReplicatedEntry(name = \"orders\")", "'omnipaxos.storage.given-up' to 'orders'")));
		}

		release(settings + " storage.given-up=orders", "purchases").run((context) -> append(context, "purchases"));
		release(settings, "purchases").run((context) -> assertThat(context).hasNotFailed());
		// The rollback finds its data.
		release(settings, "orders").run((context) -> assertThat(append(context, "orders")).isOne());
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aRenamedLogDoesNotTakeOverADirectory(CapturedOutput output) throws IOException {
		String settings = "cluster.discovery=directory cluster.name=renamed-log";
		try {
			release(settings, "orders").run((writer) -> {
				append(writer, "orders");
				release(settings, "purchases").run((renamed) -> {
					Transport streams = renamed.getBean(Transport.class);
					await().until(() -> streams.connections().values().stream().anyMatch(PeerConnection::connected));
					writer.close();
					await().untilAsserted(() -> assertThat(output).contains("can't take over", "has data in [orders]"));
				});
			});
			release(settings, "orders").run((context) -> assertThat(append(context, "orders")).isOne());
		}
		finally {
			FileSystemUtils.deleteRecursively(ApplicationName.DIRECTORIES.resolve("renamed-log"));
		}
	}

	private static long append(ApplicationContext context, String name) {
		@SuppressWarnings("unchecked")
		ReplicatedLog<String> log = (ReplicatedLog<String>) context.getBean(OmniPaxosNode.class)
			.logs()
			.stream()
			.filter((each) -> each.name().equals(name))
			.findAny()
			.orElseThrow();
		return log.append("word").join().index();
	}

	private WebApplicationContextRunner release(String settings, String... logs) {
		WebApplicationContextRunner release = deployment(settings + " storage.jdbc.initialize-schema=always")
			.withPropertyValues("spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("shop"));
		for (String log : logs) {
			release = release.withBean(log, EntryType.class, () -> EntryType.of(String.class).named(log));
		}
		return release;
	}

	/** The node would wait for peers that don't exist. */
	private WebApplicationContextRunner withoutStart(String settings) {
		return deployment(settings).withUserConfiguration(OneLog.class)
			.withBean("lifecycleProcessor", LifecycleProcessor.class, () -> mock(LifecycleProcessor.class));
	}

	private WebApplicationContextRunner deployment(String settings) {
		return new WebApplicationContextRunner()
			.withInitializer((context) -> context.getBeanFactory()
				.registerSingleton(Surroundings.class.getName(), Surroundings.MACHINE))
			.withConfiguration(
					AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosNetworkAutoConfiguration.class,
							OmniPaxosDiscoveryAutoConfiguration.class, OmniPaxosDatabaseAutoConfiguration.class,
							OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosHttpTransportAutoConfiguration.class,
							OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosRocksDbStorageAutoConfiguration.class,
							OmniPaxosLogAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withPropertyValues("spring.application.name=shop", "spring.datasource.generate-unique-name=true")
			.withPropertyValues(Stream.of(settings.split(" "))
				.map((setting) -> "omnipaxos."
						+ setting.replace("SECRET", "s".repeat(32)).replace("DIR", this.directory.toString()))
				.toArray(String[]::new));
	}

}
