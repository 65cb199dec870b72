package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javax.sql.DataSource;

import io.omnipaxos.autoconfigure.discovery.OmniPaxosDiscoveryAutoConfiguration;
import io.omnipaxos.autoconfigure.discovery.OmniPaxosNetworkAutoConfiguration;
import io.omnipaxos.autoconfigure.file.OmniPaxosFileStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.http.OmniPaxosHttpTransportAutoConfiguration;
import io.omnipaxos.autoconfigure.internal.LogsElsewhereException;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosDatabaseAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.autoconfigure.log.OmniPaxosLogAutoConfiguration;
import io.omnipaxos.autoconfigure.rocksdb.OmniPaxosRocksDbStorageAutoConfiguration;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.Transport;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.tool.StorageTool;
import io.omnipaxos.support.internal.shared.Anchor;
import io.omnipaxos.support.internal.shared.SharedLog;
import io.omnipaxos.support.internal.shared.SharedStorage.Append;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.context.servlet.AnnotationConfigServletWebApplicationContext;
import org.springframework.context.LifecycleProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.mock.web.MockServletContext;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchException;
import static org.mockito.Mockito.mock;

/**
 * The node ID, the name of the cluster and the storage for each combination of settings.
 * If a release changes one of them for an application, that starts without its data.
 */
@Tag("full")
class ClusterModeTests {

	private static final String APPLICATION = "modes";

	private static final Path LOG = Path.of("data", "omnipaxos", APPLICATION, "log");

	private static final Class<?>[] CONFIGURATIONS = Configurations
		.getClasses(AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosDiscoveryAutoConfiguration.class,
				OmniPaxosNetworkAutoConfiguration.class, OmniPaxosDatabaseAutoConfiguration.class,
				OmniPaxosFileStorageAutoConfiguration.class, OmniPaxosHttpTransportAutoConfiguration.class,
				OmniPaxosJdbcStorageAutoConfiguration.class, OmniPaxosRocksDbStorageAutoConfiguration.class,
				OmniPaxosLogAutoConfiguration.class, DataSourceAutoConfiguration.class));

	@TempDir
	private Path directory;

	@AfterEach
	void deleteTheSharedDirectories() throws IOException {
		FileSystemUtils.deleteRecursively(LOG.getParent());
		FileSystemUtils.deleteRecursively(Path.of("data", "omnipaxos", "renamed"));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			server.pid=2 cluster.nodes=2                                            | 2 omnipaxos Jdbc
			server.pid=kv-2 cluster.nodes=2 cluster.name=shop storage.type=memory   | 2 shop Memory
			server.pid=2 cluster.nodes=2 storage.type=file storage.file.path=DIR    | 2 omnipaxos File
			server.pid=2 cluster.nodes=2 cluster.discovery=dns:localhost            | 2 omnipaxos Jdbc
			config-file=DIR/node.toml                                               | 3 omnipaxos Jdbc
			cluster.discovery=directory                                             | 1 modes File
			cluster.discovery=Directory cluster.founders=3                          | 1 modes File
			cluster.discovery=dns:localhost                                         | random modes Memory
			cluster.discovery=127.0.0.1:1,127.0.0.1:2,127.0.0.1:3 cluster.name=shop | random shop Memory
			cluster.discovery=dns:localhost storage.type=memory                     | random modes Memory
			cluster.discovery=dns:localhost storage.type=file storage.file.path=DIR | random modes File
			cluster.discovery=dns:localhost storage.type=rocksdb storage.rocksdb.path=DIR/a | random modes RocksDb
			cluster.discovery=dns:localhost storage.type=file                       | refuses storage.file.path
			cluster.discovery=dns:localhost storage.type=jdbc                       | refuses storage.type
			cluster.discovery=dns:localhost cluster.nodes=1,2,3                     | refuses cluster.discovery
			cluster.discovery=database                                              | random modes LocalLogs
			cluster.discovery=Database cluster.name=shop storage.type=jdbc          | random shop LocalLogs
			cluster.discovery=database storage.type=file storage.file.path=DIR      | refuses storage.type
			cluster.discovery=database cluster.nodes=1,2,3                          | refuses cluster.discovery
			cluster.nodes=1,2,3                                                     | refuses server.pid
			storage.type=jdbc                                                       | refuses server.pid
			""")
	void outsideOfTests(String settings, String expected) throws IOException {
		Files.writeString(this.directory.resolve("node.toml"), """
				[cluster_config]
				configuration_id = 1
				nodes = [3]
				[server_config]
				pid = 3
				""");
		assertThat(outsideOfTheTest(settings)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                                                                      | 1 modes Memory
			cluster.discovery=directory                                             | 1 modes Memory
			cluster.discovery=dns:localhost cluster.name=shop storage.type=jdbc     | 1 shop Memory
			cluster.discovery=database                                              | 1 modes Memory
			server.pid=2 cluster.nodes=2                                            | 2 omnipaxos Jdbc
			""")
	void inATest(String settings, String expected) {
		assertThat(node(settings)).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "file, File", "rocksdb, RocksDb" })
	void aDiskKeepsItsNodeIdAndItsCluster(String type, String storage) {
		String path = " storage.%s.path=DIR".formatted(type);
		String disk = path + " storage.type=" + type;
		String found = "cluster.discovery=dns:localhost";
		assertThat(outsideOfTheTest("server.pid=2 cluster.nodes=2" + disk)).isEqualTo("2 omnipaxos " + storage);

		assertThat(outsideOfTheTest(found + disk)).isEqualTo("refuses cluster.name");
		assertThat(outsideOfTheTest(found + path)).isEqualTo("refuses storage.type");
		assertThat(outsideOfTheTest(found + disk + " cluster.name=omnipaxos")).isEqualTo("2 omnipaxos " + storage);
	}

	/** It would write to the developer's log. */
	@Test
	void anApplicationWithoutSettingsOnAnotherThreadOfATestIsATest() {
		assertThat(outsideOfTheTest("")).isEqualTo("1 modes Memory");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			cluster.discovery=dns:localhost storage.type=file storage.file.path=DIR/disk | random modes File
			server.pid=2 cluster.nodes=2 storage.type=file storage.file.path=DIR/disk    | 2 omnipaxos File
			cluster.discovery=directory                                                  | 1 modes File
			""")
	void logsInTheDatabaseAreNotLeftBehind(String settings, String expected) {
		DataSource database = database("shop");
		try (JdbcSharedStorage tables = withSharedLog(database, APPLICATION)) {
			assertThatThrownBy(() -> outsideOfTheTest(settings, using(database)))
				.hasRootCauseInstanceOf(LogsElsewhereException.class);
			tables.markMoved("file:/disk");
			assertThat(outsideOfTheTest(settings, using(database))).isEqualTo(expected);
		}
	}

	@Test
	void logsInTheDatabaseAreNotLeftBehindForAnotherDataSource() {
		String settings = "cluster.discovery=database storage.jdbc.initialize-schema=always";
		DataSource former = database("former");
		Consumer<GenericApplicationContext> both = using(database("added"))
			.andThen((context) -> context.registerBean("former", DataSource.class, () -> former));
		withSharedLog(former, APPLICATION).close();

		assertThatThrownBy(() -> outsideOfTheTest(settings, both)).rootCause()
			.isInstanceOfSatisfying(LogsElsewhereException.class,
					(refusal) -> assertThat(refusal.place()).contains("the data source 'former'"));
		assertThat(outsideOfTheTest(settings, using(former))).isEqualTo("random modes LocalLogs");
		assertThat(outsideOfTheTest(settings + " storage.given-up=database-modes", both))
			.isEqualTo("random modes LocalLogs");
	}

	@ParameterizedTest
	@ValueSource(strings = { "cluster.discovery=database", "cluster.discovery=directory",
			"server.pid=2 cluster.nodes=2 storage.type=file storage.file.path=DIR/disk" })
	@ExtendWith(OutputCaptureExtension.class)
	void logsInTheDatabaseUnderAnotherNameAreNamedInAWarning(String settings, CapturedOutput output) {
		DataSource database = database("shop");
		withSharedLog(database, "former").close();

		outsideOfTheTest(settings + " cluster.name=modes", using(database));
		assertThat(output.getOut().lines()).anySatisfy(
				(line) -> assertThat(line).contains("WARN", "starts with an empty storage", "under the name 'former'"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "cluster.discovery=database",
			"cluster.discovery=dns:localhost cluster.name=modes storage.type=file storage.file.path=DIR" })
	void theLogOfThisMachineIsNotLeftBehindForAnEmptyStorage(String settings) {
		try (StorageFactory files = withLogOfThisMachine()) {
			assertThatThrownBy(() -> outsideOfTheTest(settings), "while its writer runs")
				.hasRootCauseInstanceOf(LogsElsewhereException.class);
			assertThat(outsideOfTheTest(settings + " storage.given-up=" + files.storageId()))
				.startsWith("random modes");
		}

		assertThatThrownBy(() -> outsideOfTheTest(settings)).hasRootCauseInstanceOf(LogsElsewhereException.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "server.pid=1 cluster.nodes=1",
			"server.pid=1 cluster.nodes=1 storage.type=file storage.file.path=DIR",
			"cluster.discovery=dns:localhost storage.type=memory", "cluster.discovery=database cluster.name=renamed",
			"cluster.discovery=directory cluster.name=renamed" })
	@ExtendWith(OutputCaptureExtension.class)
	void theLogOfThisMachineIsNamedInAWarningIfTheNodeMayNotBeMeantToHaveIt(String settings, CapturedOutput output) {
		withLogOfThisMachine().close();

		outsideOfTheTest(settings);
		assertThat(output.getOut().lines())
			.anySatisfy((line) -> assertThat(line).contains("WARN", "starts with an empty storage", LOG.toString()));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theLogOfThisMachineIsNoReasonToWarnItsOwnNodeOrATest(CapturedOutput output) {
		outsideOfTheTest("cluster.discovery=directory");
		outsideOfTheTest("cluster.discovery=directory");
		outsideOfTheTest("server.pid=1 cluster.nodes=1 storage.type=file storage.file.path=" + LOG);
		withLogOfThisMachine().close();
		node("server.pid=1 cluster.nodes=1");

		assertThat(output).doesNotContain("the directory " + LOG);
	}

	@ParameterizedTest
	@CsvSource({ "file,renamed", "rocksdb,renamed", "file,renamed/1", "rocksdb,modes/log" })
	@ExtendWith(OutputCaptureExtension.class)
	void aDiskNextToTheDirectoriesOfThisMachineIsNamedInAWarning(String type, String folder, CapturedOutput output) {
		Path disk = Path.of("data", "omnipaxos", folder);
		String settings = "server.pid=1 cluster.nodes=1 storage.type=%s storage.%s.path=%s".formatted(type, type, disk);
		outsideOfTheTest(settings, (context) -> context.registerBean(SmartInitializingSingleton.class,
				() -> () -> context.getBean(StorageFactory.class).prepare(List.of("orders"))));
		outsideOfTheTest(settings);
		assertThat(output).doesNotContain("the directory " + disk);

		outsideOfTheTest(disk.equals(LOG) ? "cluster.discovery=database" : "cluster.discovery=directory");
		assertThat(output).contains("does not use the logs in", "the directory " + disk);
	}

	@Test
	void aDiskThatContainsTheLogOfThisMachineIsNotToBeEmptied() {
		withLogOfThisMachine().close();

		assertThat(remedyFor("cluster.discovery=dns:localhost storage.type=file storage.file.path=" + LOG.getParent()))
			.startsWith("move them to a new directory");
	}

	private String remedyFor(String settings) {
		Throwable refusal = NestedExceptionUtils.getMostSpecificCause(catchException(() -> outsideOfTheTest(settings)));
		return ((LogsElsewhereException) refusal).remedy();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void anEmptyDiskJoinsNextToTheOriginalOfAMove(CapturedOutput output) throws Exception {
		withLogOfThisMachine().close();
		Process move = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp",
				System.getProperty("java.class.path"), StorageTool.class.getName(), "move", "file:" + LOG,
				"file:" + this.directory.resolve("first"), "--cluster=modes")
			.redirectErrorStream(true)
			.start();
		String said = new String(move.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(move.waitFor()).as(said).isZero();

		assertThat(outsideOfTheTest("cluster.discovery=dns:localhost storage.type=file storage.file.path=DIR/second"))
			.isEqualTo("random modes File");
		assertThat(output).contains("does not use the logs in", "the directory " + LOG);
		// The tool does not move them a second time.
		assertThat(remedyFor("cluster.discovery=database")).contains("the storage that they were moved to");
	}

	private DataSource database(String name) {
		return new DriverManagerDataSource("jdbc:h2:file:" + this.directory.resolve(name));
	}

	private static Consumer<GenericApplicationContext> using(DataSource database) {
		return (context) -> context.registerBean(DataSource.class, () -> database, (bean) -> bean.setPrimary(true));
	}

	private static JdbcSharedStorage withSharedLog(DataSource database, String cluster) {
		JdbcSharedStorage tables = new JdbcSharedStorage(database, cluster);
		tables.createTables();
		tables.begin(1);
		tables.register(List.of(new SharedLog("string", 1, null, null)));
		tables.append(List.of(new Append(Anchor.origin(1), 7, List.of())));
		return tables;
	}

	private static StorageFactory withLogOfThisMachine() {
		StorageFactory files = new FileStorageFactory(LOG, "omnipaxos", new NodeId(1));
		try (Storage log = files.open("orders")) {
			log.load();
			log.write(List.of(new StorageOp.Append(0,
					List.of(new Entry.Command(new ProposalId(new NodeId(1), 1, 1), Payload.EMPTY)))));
		}
		return files;
	}

	/** It would share the logs of the default name with every other such application. */
	@Test
	void aNameWithoutAsciiLettersDoesNotNameLogsInTheDatabase() {
		Consumer<GenericApplicationContext> name = TestPropertyValues.of("spring.application.name=магазин")::applyTo;
		assertThat(outsideOfTheTest("cluster.discovery=database", name)).isEqualTo("refuses cluster.name");
		assertThat(outsideOfTheTest("cluster.discovery=database cluster.name=omnipaxos", name))
			.isEqualTo("random omnipaxos LocalLogs");
	}

	@Test
	void anApplicationWithoutANameHasToNameItsLogsInTheDatabase() {
		Consumer<GenericApplicationContext> noName = TestPropertyValues.of("spring.application.name=")::applyTo;
		assertThat(outsideOfTheTest("cluster.discovery=database", noName)).isEqualTo("refuses cluster.name");
		assertThat(outsideOfTheTest("cluster.discovery=database cluster.name=omnipaxos", noName))
			.isEqualTo("random omnipaxos LocalLogs");
	}

	@Test
	void aConfigOfTheApplicationReplacesTheNodeId() {
		Consumer<GenericApplicationContext> config = (context) -> context.registerBean(OmniPaxosConfig.class,
				() -> new OmniPaxosConfig(ClusterConfig.of(1, 7), ServerConfig.of(new NodeId(7))));
		assertThat(outsideOfTheTest("", config)).isEqualTo("7 omnipaxos Jdbc");
		assertThat(node("", config)).isEqualTo("7 omnipaxos Jdbc");
		assertThat(outsideOfTheTest("cluster.discovery=dns:localhost", config)).isEqualTo("7 modes Memory");
		// It would be the only voter, and confirm writes in memory.
		assertThat(outsideOfTheTest("cluster.discovery=database", config)).isEqualTo("refuses cluster.discovery");
	}

	@ParameterizedTest
	@ValueSource(strings = { "cluster.discovery=directory", "cluster.discovery=database" })
	void aChildContextUsesTheNodeOfItsParent(String settings) {
		List<Integer> nodes = new ArrayList<>();
		outsideOfTheTest(settings, (parent) -> parent.registerBean(SmartInitializingSingleton.class, () -> () -> {
			try (var child = new AnnotationConfigApplicationContext()) {
				child.setParent(parent);
				child.registerBean("lifecycleProcessor", LifecycleProcessor.class,
						() -> mock(LifecycleProcessor.class));
				child.register(CONFIGURATIONS);
				child.refresh();
				nodes.add(child.getBeansOfType(OmniPaxosNode.class).size());
			}
		}));
		assertThat(nodes).containsExactly(0);
	}

	@Test
	void aStorageOfTheApplicationNeedsANodeId() {
		Consumer<GenericApplicationContext> storage = (context) -> context.registerBean(StorageFactory.class,
				() -> new MemoryStorageFactory("own", 0));
		assertThat(outsideOfTheTest("", storage)).isEqualTo("refuses server.pid");
		assertThat(outsideOfTheTest("server.pid=2 cluster.nodes=2", storage)).isEqualTo("2 omnipaxos Memory");
	}

	@Test
	void aTransportOfTheApplicationNeedsANodeId() {
		Consumer<GenericApplicationContext> transport = (context) -> context.registerBean(Transport.class,
				() -> new LocalNetwork().transport());
		assertThat(outsideOfTheTest("", transport)).isEqualTo("refuses server.pid");
		assertThat(outsideOfTheTest("server.pid=2 cluster.nodes=1,2", transport)).isEqualTo("2 omnipaxos Jdbc");
	}

	private String outsideOfTheTest(String settings) {
		return outsideOfTheTest(settings, (context) -> {
		});
	}

	private String outsideOfTheTest(String settings, Consumer<GenericApplicationContext> beans) {
		return CompletableFuture.supplyAsync(() -> node(settings, beans), (task) -> new Thread(task).start()).join();
	}

	private String node(String settings) {
		return node(settings, (context) -> {
		});
	}

	/** Creates the beans of an application with a data source, and starts none. */
	private String node(String settings, Consumer<GenericApplicationContext> beans) {
		try (var context = new AnnotationConfigServletWebApplicationContext()) {
			context.setServletContext(new MockServletContext());
			TestPropertyValues
				.of("spring.application.name=" + APPLICATION, "spring.datasource.generate-unique-name=true")
				.and(Stream.of(settings.split(" "))
					.filter((setting) -> !setting.isEmpty())
					.map((setting) -> "omnipaxos." + setting.replace("DIR", this.directory.toString())))
				.applyTo(context);
			context.registerBean("lifecycleProcessor", LifecycleProcessor.class, () -> mock(LifecycleProcessor.class));
			beans.accept(context);
			context.register(OneLog.class);
			context.register(CONFIGURATIONS);
			context.refresh();
			return describe(context.getBean(OmniPaxosNode.class), context.getBean(StorageFactory.class));
		}
		catch (BeansException | IllegalStateException | InvalidConfigurationPropertyValueException ex) {
			if (NestedExceptionUtils
				.getMostSpecificCause(ex) instanceof InvalidConfigurationPropertyValueException refusal) {
				return refusal.getName().replace("omnipaxos.", "refuses ");
			}
			throw ex;
		}
	}

	private static String describe(OmniPaxosNode node, StorageFactory storage) {
		long id = node.config().server().pid().value();
		return "%s %s %s".formatted((id > 1000) ? "random" : id, node.clusterName(),
				storage.getClass().getSimpleName().replaceFirst("Storage(Factory|s)$", ""));
	}

}
