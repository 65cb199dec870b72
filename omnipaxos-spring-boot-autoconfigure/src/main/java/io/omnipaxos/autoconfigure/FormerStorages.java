package io.omnipaxos.autoconfigure;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.BeansException;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceProperties;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

import io.omnipaxos.autoconfigure.OmniPaxosProperties.Storage.Type;
import io.omnipaxos.autoconfigure.internal.ApplicationName;
import io.omnipaxos.autoconfigure.internal.ClusterFormation;
import io.omnipaxos.autoconfigure.internal.ClusterMode;
import io.omnipaxos.core.internal.shared.SharedStorage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.storage.file.FileNodeData;
import io.omnipaxos.storage.format.NodeIdentity;
import io.omnipaxos.storage.jdbc.JdbcNodeData;
import io.omnipaxos.storage.jdbc.JdbcSharedStorage;
import io.omnipaxos.storage.rocksdb.RocksDbNodeData;

/**
 * Finds the existing logs of a node that would start with an empty storage: an additional
 * data source or a changed setting must not make it lose its data. Checks every place in
 * the application's settings that could hold them.
 */
final class FormerStorages {

	private static final Logger logger = LoggerFactory.getLogger(FormerStorages.class);

	/** The storage, if a setting or the class path has selected it, and not a bean. */
	static final String CHOSEN = "omniPaxosStorageFactory";

	private static final String DATA_SOURCE = "spring.datasource";

	/** Names that show logs in a directory that can't be opened. */
	private static final Pattern OF_FILES = Pattern.compile("log-\\d+");

	private static final Pattern OF_ROCKSDB = Pattern.compile("\\d+\\.(log|sst)");

	private static final boolean connects = ClassUtils.isPresent(
			"org.springframework.boot.jdbc.autoconfigure.DataSourceProperties", FormerStorages.class.getClassLoader());

	private final ListableBeanFactory beans;

	private final Environment environment;

	private final OmniPaxosProperties properties;

	FormerStorages(ListableBeanFactory beans, Environment environment, OmniPaxosProperties properties) {
		this.beans = beans;
		this.environment = environment;
		this.properties = properties;
	}

	/**
	 * Checks that a node does not leave its logs behind.
	 * @param storage storage that it will use
	 * @param formation its mode. If the settings have no node ID, they may have had one
	 * before
	 * @throws LogsElsewhereException if that is empty, and its logs are in another
	 * @throws StorageException if that is empty, and logs in a directory can't be read
	 */
	void check(StorageFactory storage, NodeId node, ClusterFormation formation) {
		String cluster = this.properties.cluster().name();
		ClusterMode mode = formation.mode();
		if ((mode == ClusterMode.STATIC || mode == ClusterMode.NETWORK)
				&& !storage.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)) {
			findShared(storage);
		}
		if (mode == ClusterMode.DATABASE) {
			find(storage, (owner) -> true, (place, owner) -> "move them to the database, as docs/moving.md describes",
					withSharedDirectory());
		}
		else if (mode == ClusterMode.NETWORK && !(storage instanceof MemoryStorageFactory)) {
			// With a node ID, the default name was not that of the application.
			find(storage, (owner) -> owner.cluster().equals(cluster) || owner.cluster().equals(formation.clusterName()),
					(place, owner) -> place.directory() ? place.remedy() : withNodeId(owner), withSharedDirectory());
		}
		else if (this.beans.containsBean(CHOSEN) && this.properties.storage().type() != Type.MEMORY) {
			find(storage, (owner) -> owner.cluster().equals(cluster) && owner.node().equals(node),
					(place, owner) -> place.remedy());
		}
		else if (mode != ClusterMode.STATIC && !(storage instanceof MemoryStorageFactory)) {
			find(storage, (owner) -> true, (place, owner) -> withNodeId(owner));
		}
	}

	private static String withNodeId(NodeIdentity owner) {
		return "set 'omnipaxos.server.pid' to %s, and 'omnipaxos.cluster.name' to '%s'".formatted(owner.node().value(),
				owner.cluster());
	}

	/** Looks for the logs that instances have shared in a database, and not moved. */
	private void findShared(StorageFactory storage) {
		String cluster = applicationName().cluster();
		String id = "database-" + cluster;
		if (isUsed(storage) || isGivenUp(id, storage)) {
			return;
		}
		for (String name : this.beans.getBeanNamesForType(DataSource.class, false, false)) {
			if (hasSharedLogs(name, cluster)) {
				throw new LogsElsewhereException("the shared tables of the data source '%s'".formatted(name), id,
						"set 'omnipaxos.cluster.discovery' to 'database', without a node ID or a storage type. Or move"
								+ " them, as docs/moving.md describes");
			}
		}
	}

	private boolean hasSharedLogs(String dataSource, String cluster) {
		try (SharedStorage tables = new JdbcSharedStorage(this.beans.getBean(dataSource, DataSource.class), cluster)) {
			return tables.logs().values().stream().anyMatch((log) -> log.moved() == null && tables.isUsed(log));
		}
		catch (BeansException | StorageException ex) {
			logger.debug("Can't look for shared logs in the data source {}", dataSource, ex);
			return false;
		}
	}

	private ApplicationName applicationName() {
		return ApplicationName.of(this.properties.cluster().name(), this.environment, this.beans);
	}

	/** Returns all places, and the log of the instances on this machine. */
	private List<Place> withSharedDirectory() {
		List<Place> places = places();
		Path log = Path.of("data", "omnipaxos", applicationName().folder(), "log");
		if (mayBeDirectory(log)) {
			places.add(new Place("the directory " + log, "move them to one disk, as docs/moving.md describes", true,
					() -> ownerIn(log, OF_FILES, FileNodeData::ownerOfLogs)));
		}
		return places;
	}

	private void find(StorageFactory storage, Predicate<NodeIdentity> own,
			BiFunction<Place, NodeIdentity, String> remedy) {
		find(storage, own, remedy, places());
	}

	private void find(StorageFactory storage, Predicate<NodeIdentity> own,
			BiFunction<Place, NodeIdentity, String> remedy, List<Place> places) {
		if (isUsed(storage)) {
			return;
		}
		for (Place place : places) {
			NodeIdentity found = place.owner().get().orElse(null);
			if (found != null && own.test(found) && !isGivenUp(found.storageId(), storage)) {
				throw new LogsElsewhereException(place.name(), found.storageId(), remedy.apply(place, found));
			}
		}
	}

	private static boolean isUsed(StorageFactory storage) {
		try {
			return !storage.usedLogs().isEmpty();
		}
		catch (StorageException ex) {
			// There is a log, and the node will report what is wrong with it.
			return true;
		}
	}

	private boolean isGivenUp(String former, StorageFactory storage) {
		return former.equals(storage.storageId()) || former.startsWith(StorageFactory.IN_MEMORY_ID_PREFIX)
				|| this.properties.storage().givenUp().contains(former);
	}

	private List<Place> places() {
		List<Place> places = new ArrayList<>();
		for (String name : this.beans.getBeanNamesForType(DataSource.class, false, false)) {
			places.add(new Place("the database of the data source '%s'".formatted(name),
					"set 'omnipaxos.storage.type' to 'jdbc', and annotate that data source, and no other, with"
							+ " @OmniPaxosDataSource",
					false, () -> ownerInBean(name)));
		}
		String url = property(DATA_SOURCE + ".url");
		if (url != null && connects) {
			places.add(new Place("the database of 'spring.datasource.url'",
					"set 'omnipaxos.storage.type' to 'jdbc', and make any other data source a"
							+ " @Bean(defaultCandidate = false). Otherwise, Spring Boot creates none for that" + " URL",
					false, () -> ownerAt(url)));
		}
		addDirectory(places, Type.FILE, "file", OF_FILES, FileNodeData::ownerOfLogs);
		// A method reference would need RocksDB on every class path.
		addDirectory(places, Type.ROCKSDB, "rocksdb", OF_ROCKSDB, (path) -> RocksDbNodeData.ownerOfLogs(path));
		return places;
	}

	private void addDirectory(List<Place> places, Type type, String name, Pattern logs, Reading reading) {
		String path = property("omnipaxos.storage.%s.path".formatted(name));
		if (path != null && this.properties.storage().type() != type && mayBeDirectory(Path.of(path))) {
			places.add(new Place("the directory " + path, "set 'omnipaxos.storage.type' to '%s'".formatted(name), true,
					() -> ownerIn(Path.of(path), logs, reading)));
		}
	}

	/** Without the permission to enter its parent, that is not known. */
	private static boolean mayBeDirectory(Path path) {
		try {
			return Files.readAttributes(path, BasicFileAttributes.class).isDirectory();
		}
		catch (IOException ex) {
			return ex instanceof AccessDeniedException;
		}
	}

	/** Returns a path if it can be seen, otherwise the nearest parent that can. */
	private static Path nearestVisible(Path path) {
		Path parent = path.getParent();
		return (parent == null || Files.exists(path, LinkOption.NOFOLLOW_LINKS)) ? path : nearestVisible(parent);
	}

	private @Nullable String property(String name) {
		Object value = Binder.get(this.environment).bind(name, Object.class).orElse("");
		return value.toString().isBlank() ? null : value.toString().strip();
	}

	private static Optional<NodeIdentity> ownerIn(Path directory, Pattern logs, Reading reading) {
		try {
			return reading.ownerOfLogs(directory);
		}
		catch (StorageException | LinkageError ex) {
			String[] names = directory.toFile().list();
			if (names == null || Stream.of(names).anyMatch(logs.asMatchPredicate())) {
				String cause = (ex instanceof LinkageError) ? "that needs org.rocksdb:rocksdbjni on the class path"
						: ex.getMessage();
				throw new StorageException(("This node would start empty, although the directory %s may have its logs."
						+ " Let this process read and write it. To start without them, rename it, or change the"
						+ " setting or the working directory that leads there. It can't be read: %s")
					.formatted(nearestVisible(directory), Files.isExecutable(directory) ? cause : "access is denied"),
						ex);
			}
			logger.debug("There are no logs in {}", directory, ex);
			return Optional.empty();
		}
	}

	private Optional<NodeIdentity> ownerInBean(String name) {
		try {
			return JdbcNodeData.ownerOfLogs(this.beans.getBean(name, DataSource.class));
		}
		catch (BeansException ex) {
			logger.debug("Can't look for logs in the data source {}", name, ex);
			return Optional.empty();
		}
	}

	private Optional<NodeIdentity> ownerAt(String url) {
		Path file = JdbcNodeData.fileOf(url);
		if (file != null && !Files.exists(file)) {
			// H2 would create it.
			return Optional.empty();
		}
		// With the user name that Spring Boot uses for databases in memory.
		DataSourceProperties settings = Binder.get(this.environment)
			.bind(DATA_SOURCE, DataSourceProperties.class)
			.get();
		return JdbcNodeData
			.ownerOfLogs(settings.initializeDataSourceBuilder().type(SimpleDriverDataSource.class).build());
	}

	/**
	 * A place that may contain logs.
	 *
	 * @param name description for messages
	 * @param remedy how to let the node use it, as the end of a sentence
	 * @param directory whether it is a directory, and not a database
	 * @param owner finds the owner of the logs, if there are any
	 */
	private record Place(String name, String remedy, boolean directory, Supplier<Optional<NodeIdentity>> owner) {
	}

	/** Looks into a directory, without creating a storage. */
	@FunctionalInterface
	private interface Reading {

		Optional<NodeIdentity> ownerOfLogs(Path directory);

	}

}
