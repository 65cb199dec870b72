package io.omnipaxos.autoconfigure.file;

import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.autoconfigure.OmniPaxosAutoConfiguration;
import io.omnipaxos.autoconfigure.jdbc.OmniPaxosJdbcStorageAutoConfiguration;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

class OmniPaxosFileStorageAutoConfigurationTests {

	private final ApplicationContextRunner contextRunner = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(OmniPaxosAutoConfiguration.class, OmniPaxosFileStorageAutoConfiguration.class))
		.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1");

	private final ApplicationContextRunner asked = this.contextRunner.withPropertyValues("omnipaxos.storage.type=file");

	@Test
	void backsOffUnlessAskedFor() {
		this.contextRunner.run((context) -> assertThat(context).doesNotHaveBean(FileStorageFactory.class));
	}

	@Test
	void keepsTheLogsInTheDirectory(@TempDir Path directory) {
		String[] storageId = new String[1];
		ApplicationContextRunner there = this.asked
			.withPropertyValues("omnipaxos.storage.file.path=" + directory.resolve("logs"));
		there.run((context) -> storageId[0] = context.getBean(FileStorageFactory.class).storageId());
		there.run((context) -> assertThat(context.getBean(StorageFactory.class).storageId()).isEqualTo(storageId[0]));
	}

	@Test
	void needsNoOtherLibrary(@TempDir Path directory) {
		this.asked.withPropertyValues("omnipaxos.storage.file.path=" + directory)
			.withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.h2", "org.rocksdb"))
			.run((context) -> assertThat(context).hasSingleBean(FileStorageFactory.class));
	}

	/** The database of the application is not used for it. */
	@Test
	void takesNoDataSourceForItsLogs(@TempDir Path directory) {
		withDatabase(this.asked.withPropertyValues("omnipaxos.storage.file.path=" + directory))
			.run((context) -> assertThat(context).hasSingleBean(FileStorageFactory.class)
				.hasSingleBean(StorageFactory.class));
	}

	@Test
	void asksForTheDirectory() {
		for (String path : List.of("", "omnipaxos.storage.file.path=", "omnipaxos.storage.file.path=${DATA}/logs")) {
			this.asked.withPropertyValues(path)
				.run((context) -> assertThat(context).getFailure()
					.rootCause()
					.isInstanceOf(InvalidConfigurationPropertyValueException.class)
					.hasMessageContaining("omnipaxos.storage.file.path"));
		}
	}

	@Test
	@Tag("full")
	void doesNotKeepTheLogsElsewhereWhenOnlyTheDirectoryIsNamed(@TempDir Path directory) {
		ApplicationContextRunner named = this.contextRunner
			.withPropertyValues("omnipaxos.storage.file.path=" + directory);
		for (ApplicationContextRunner runner : List.of(named, withDatabase(named))) {
			runner.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.isInstanceOf(InvalidConfigurationPropertyValueException.class)
				.hasMessageContaining("must be 'file'"));
		}
	}

	@Test
	void leavesADirectoryAloneWhenTheApplicationSaysWhereTheLogsAre(@TempDir Path directory) {
		ApplicationContextRunner named = withDatabase(
				this.contextRunner.withPropertyValues("omnipaxos.storage.file.path=" + directory));
		StorageFactory own = new MemoryStorageFactory("own", 0);
		named.withBean("ownStorage", StorageFactory.class, () -> own)
			.run((context) -> assertThat(context).getBean(StorageFactory.class).isSameAs(own));
		named.withPropertyValues("omnipaxos.storage.type=jdbc")
			.run((context) -> assertThat(context).hasSingleBean(JdbcStorageFactory.class)
				.hasSingleBean(StorageFactory.class));
	}

	private static ApplicationContextRunner withDatabase(ApplicationContextRunner runner) {
		return runner
			.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class,
					OmniPaxosJdbcStorageAutoConfiguration.class))
			.withPropertyValues("spring.datasource.generate-unique-name=true");
	}

}
