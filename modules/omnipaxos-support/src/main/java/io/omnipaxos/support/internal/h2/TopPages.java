package io.omnipaxos.support.internal.h2;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

import org.h2.engine.Database;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.Page;
import org.h2.mvstore.db.MVPrimaryIndex;
import org.h2.mvstore.db.MVTable;
import org.h2.result.Row;
import org.h2.value.VersionedValue;

import static io.omnipaxos.support.internal.h2.PrivateMembers.method;

/**
 * Compares the top page of a table with the file. H2 keeps that page in memory, so no
 * query reads it again, and a small snapshot is nothing but that page.
 */
final class TopPages {

	/** Their values are read back exactly as they were written. */
	private static final Pattern LOG_TABLES = Pattern.compile("(?i)omnipaxos_(identity|peer|log|entries|snapshot)");

	private final Method readPage = method(MVMap.class, "readPage", long.class);

	private final List<MVMap<?, ?>> maps;

	/**
	 * Finds the tables of the logs, which must not happen under the lock of the store.
	 */
	TopPages(Database database) throws ReflectiveOperationException {
		this.maps = database.getAllTablesAndViews()
			.stream()
			.filter((table) -> table instanceof MVTable && LOG_TABLES.matcher(table.getName()).matches())
			.flatMap((table) -> table.getIndexes().stream())
			.filter(MVPrimaryIndex.class::isInstance)
			.<MVMap<?, ?>>map((index) -> ((MVPrimaryIndex) index).getMVMap())
			.toList();
	}

	/** Needs the lock of the store, and an empty cache. */
	boolean areIntact() throws ReflectiveOperationException, SQLException {
		for (MVMap<?, ?> map : this.maps) {
			Page<?, ?> kept = map.getRootPage();
			if (kept.isSaved() && !contentOf(kept).equals(contentOf(read(map, kept.getPos())))) {
				return false;
			}
		}
		return true;
	}

	private Page<?, ?> read(MVMap<?, ?> map, long position) throws ReflectiveOperationException, SQLException {
		try {
			return (Page<?, ?>) this.readPage.invoke(map, position);
		}
		catch (InvocationTargetException ex) {
			throw new SQLException("A page of the file can't be read: " + ex.getTargetException(), ex);
		}
	}

	private static List<Object> contentOf(Page<?, ?> page) {
		List<Object> content = new ArrayList<>();
		for (int i = 0; i < page.getKeyCount(); i++) {
			content.add(page.getKey(i));
			if (page.isLeaf() && ((VersionedValue<?>) page.getValue(i)).getCurrentValue() instanceof Row row) {
				content.addAll(Arrays.asList(row.getValueList()));
			}
		}
		for (int i = 0; i < page.getRawChildPageCount(); i++) {
			content.add(page.getChildPagePos(i));
		}
		return content;
	}

}
