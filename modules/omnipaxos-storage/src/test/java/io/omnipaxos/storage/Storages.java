package io.omnipaxos.storage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.file.ShortSegments;
import io.omnipaxos.storage.internal.jdbc.InnoDb;
import io.omnipaxos.storage.internal.jdbc.LastCommits;
import io.omnipaxos.storage.internal.jdbc.Postgres;
import io.omnipaxos.storage.internal.jdbc.Schemas;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import io.omnipaxos.storage.rocksdb.RocksDbStorageFactory;
import org.h2.jdbcx.JdbcConnectionPool;
import org.postgresql.ds.PGConnectionPoolDataSource;

/** The durable storages, with names that can be passed to other processes. */
public enum Storages {

	/** H2 in a file whose free space is reused immediately. Located by a directory. */
	H2 {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return jdbc(h2(where), "h2", cluster, node);
		}
	},

	/** The same with a journal. */
	H2_JOURNAL {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return jdbc(h2(where), "h2", (pool) -> JdbcStorageFactory.withJournal(pool, cluster, node));
		}
	},

	/** PostgreSQL. Located by a URL. */
	POSTGRESQL {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			PGConnectionPoolDataSource dataSource = new PGConnectionPoolDataSource();
			dataSource.setUrl(where);
			dataSource.setUser(Postgres.USER);
			return jdbc(JdbcConnectionPool.create(dataSource), "postgresql", cluster, node);
		}

		@Override
		public String place(Path directory) {
			return Postgres.newSchema().getUrl();
		}

		@Override
		public void copy(String from, String to) throws IOException {
			Postgres.copyTables(from, to);
		}
	},

	/** MariaDB. Located by a URL. */
	MARIADB {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return jdbc(InnoDb.MARIADB.pool(where), "mariadb", cluster, node);
		}

		@Override
		public String place(Path directory) {
			return InnoDb.MARIADB.newDatabase();
		}

		@Override
		public void copy(String from, String to) {
			InnoDb.MARIADB.copyTables(from, to);
		}
	},

	/** MySQL. Located by a URL. */
	MYSQL {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return jdbc(InnoDb.MYSQL.pool(where), "mysql", cluster, node);
		}

		@Override
		public String place(Path directory) {
			return InnoDb.MYSQL.newDatabase();
		}

		@Override
		public void copy(String from, String to) {
			InnoDb.MYSQL.copyTables(from, to);
		}
	},

	/** RocksDB. Located by a directory. */
	ROCKSDB {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return new RocksDbStorageFactory(Path.of(where), cluster, node);
		}
	},

	/** The library's own files. Located by a directory. */
	FILE {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return new FileStorageFactory(Path.of(where), cluster, node);
		}
	},

	/** The same with small files. */
	SHORT_FILES {
		@Override
		public StorageFactory open(String where, String cluster, NodeId node) {
			return ShortSegments.open(Path.of(where), cluster, node);
		}
	};

	static final String CLUSTER = "bank";

	static final NodeId NODE = new NodeId(2);

	/** Opens the data of a node at a location. */
	public abstract StorageFactory open(String where, String cluster, NodeId node);

	/** Opens the data at a location, always for the same node. */
	public StorageFactory open(String where) {
		return open(where, CLUSTER, NODE);
	}

	/** Returns a location for data, given a directory. */
	public String place(Path directory) {
		return directory.resolve("data").toString();
	}

	/** Copies the data of a stopped node to an empty location. */
	public void copy(String from, String to) throws IOException {
		Path source = Path.of(from);
		try (Stream<Path> files = Files.walk(source)) {
			for (Path file : files.toList()) {
				Files.copy(file, Path.of(to).resolve(source.relativize(file)));
			}
		}
	}

	private static JdbcConnectionPool h2(String where) {
		String url = "jdbc:h2:file:%s;RETENTION_TIME=0".formatted(Path.of(where).resolve("node"));
		LastCommits.findLastCommits(url);
		return JdbcConnectionPool.create(url, "sa", "");
	}

	private static StorageFactory jdbc(JdbcConnectionPool pool, String platform, String cluster, NodeId node) {
		return jdbc(pool, platform, (tables) -> new JdbcStorageFactory(tables, cluster, node));
	}

	private static StorageFactory jdbc(JdbcConnectionPool pool, String platform,
			Function<DataSource, StorageFactory> open) {
		Schemas.create(pool, platform);
		try {
			return new PooledFactory(open.apply(pool), pool);
		}
		catch (RuntimeException ex) {
			pool.dispose();
			throw ex;
		}
	}

	/** Closes the connection pool together with the factory. */
	private static final class PooledFactory extends StorageFactoryDecorator {

		private final JdbcConnectionPool pool;

		PooledFactory(StorageFactory factory, JdbcConnectionPool pool) {
			super(factory);
			this.pool = pool;
		}

		@Override
		public void close() {
			super.close();
			this.pool.dispose();
		}

	}

}
