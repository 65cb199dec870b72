package io.omnipaxos.spring.internal.tables;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A column of a table.
 *
 * @param number its place in {@code SELECT *}, from 1
 * @param type its type, as JDBC numbers it
 * @param typeName its type, as the database names it
 * @param scale its digits after the point
 * @param identity whether the database counts its values
 * @param table name of its table, as the catalogue has it
 */
record Column(String name, int number, int type, String typeName, int scale, boolean identity, String table) {

	/**
	 * Returns the columns by name, because a table that was altered may have another
	 * order than a new one.
	 */
	static List<Column> of(Connection connection, String table) throws SQLException {
		List<Column> columns = new ArrayList<>();
		try (Statement statement = connection.createStatement();
				ResultSet none = statement.executeQuery("SELECT * FROM %s WHERE 1 = 0".formatted(table))) {
			ResultSetMetaData all = none.getMetaData();
			for (int i = 1; i <= all.getColumnCount(); i++) {
				columns.add(new Column(all.getColumnLabel(i), i, all.getColumnType(i), all.getColumnTypeName(i),
						all.getScale(i), all.isAutoIncrement(i), all.getTableName(i)));
			}
		}
		columns.sort(Comparator.comparing(Column::name));
		return columns;
	}

}
