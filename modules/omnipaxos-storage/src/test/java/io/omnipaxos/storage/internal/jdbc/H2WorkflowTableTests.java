package io.omnipaxos.storage.internal.jdbc;

import javax.sql.DataSource;

import org.h2.jdbcx.JdbcDataSource;

/** The table of workflows on H2. */
class H2WorkflowTableTests extends WorkflowTableContract {

	private final JdbcDataSource own = H2.newDatabase();

	@Override
	DataSource newDatabase() {
		return this.own;
	}

	@Override
	DataSource inAnotherZone() {
		return connect("sa", ";TIME ZONE=Europe/Berlin");
	}

	@Override
	String inUtc(String column) {
		return "cast(%s at time zone 'UTC' as varchar)".formatted(column);
	}

	@Override
	DataSource ofReader() {
		LogRows.execute(this.own, "create user reader password ''; grant select on omnipaxos_workflow to reader");
		return connect("reader", "");
	}

	private DataSource connect(String user, String settings) {
		JdbcDataSource other = new JdbcDataSource();
		other.setUrl(this.own.getUrl().replaceFirst(";.*", settings));
		other.setUser(user);
		return other;
	}

}
