package io.omnipaxos.storage.internal.jdbc;

import java.sql.Connection;
import java.util.UUID;

/**
 * A database with which this storage was not tested. Its commits may not be durable. As
 * it is not known whether the owner of a log still exists, the last process that opens
 * the log becomes the owner, and the previous one fails at its next write.
 */
final class UnknownDialect implements Dialect {

	private final String product;

	UnknownDialect(String product) {
		this.product = product;
	}

	@Override
	public String platform() {
		return this.product;
	}

	@Override
	public String weakness() {
		return "this database was not tested: " + this.product;
	}

	@Override
	public String session(Connection connection) {
		return UUID.randomUUID().toString();
	}

	@Override
	public boolean isAlive(Connection connection, String session) {
		return false;
	}

}
