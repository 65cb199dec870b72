package io.omnipaxos.autoconfigure.jdbc;

import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.jdbc.JdbcStorages;

import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.jdbc.init.PropertiesBasedDataSourceScriptDatabaseInitializer;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * {@link DataSourceScriptDatabaseInitializer} for the tables of the logs.
 */
class OmniPaxosDataSourceScriptDatabaseInitializer
		extends PropertiesBasedDataSourceScriptDatabaseInitializer<OmniPaxosJdbcProperties> {

	private static final Pattern H2_FILE = Pattern.compile("jdbc:h2:(?!mem|tcp:|ssl:)");

	/**
	 * Tables in another schema count too, as the node must not start empty next to them.
	 */
	private static final String TABLES = "select 1 from INFORMATION_SCHEMA.TABLES where upper(TABLE_NAME) = 'OMNIPAXOS_IDENTITY'";

	/**
	 * Creates an initializer.
	 * @param dataSource database of the logs
	 * @param properties whether and how to create the tables
	 */
	OmniPaxosDataSourceScriptDatabaseInitializer(DataSource dataSource, OmniPaxosJdbcProperties properties) {
		super(dataSource, properties);
	}

	/**
	 * Also counts a file of H2 without the tables as embedded. If it has them, its user
	 * may lack the right to run the script.
	 */
	@Override
	protected boolean isEmbeddedDatabase() {
		return super.isEmbeddedDatabase() || isH2FileWithoutTables();
	}

	private boolean isH2FileWithoutTables() {
		JdbcTemplate jdbc = new JdbcTemplate(getDataSource());
		ConnectionCallback<String> url = (connection) -> String.valueOf(connection.getMetaData().getURL());
		return H2_FILE.matcher(jdbc.execute(url)).lookingAt() && jdbc.queryForList(TABLES).isEmpty();
	}

	/**
	 * Creates the tables.
	 * @throws StorageException if the database can't be used for them
	 */
	@Override
	public boolean initializeDatabase() {
		try {
			return super.initializeDatabase();
		}
		catch (DataAccessException ex) {
			throw JdbcStorages.unusable(ex);
		}
	}

}
