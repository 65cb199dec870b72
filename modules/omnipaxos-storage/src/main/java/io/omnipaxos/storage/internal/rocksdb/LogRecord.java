package io.omnipaxos.storage.internal.rocksdb;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

import io.omnipaxos.storage.internal.format.LogHeader;
import org.rocksdb.RocksIterator;

/**
 * The record of a log.
 *
 * @param name name of the log
 * @param logId number of the log in its other keys
 * @param header state of the log
 */
record LogRecord(String name, int logId, LogHeader header) {

	/** Finds a log, or creates a record that is stored with the first write. */
	static LogRecord of(RocksDbDatabase database, String name) {
		byte[] stored = database.get(Keys.log(name));
		if (stored == null) {
			LogRecord created = new LogRecord(name, database.iterate(database.logs(), LogRecord::nextId),
					LogHeader.NEW);
			database.write((batch) -> batch.put(database.logs(), Keys.log(name), created.toBytes()));
			return created;
		}
		return stored(name, stored);
	}

	private static LogRecord stored(String name, byte[] stored) {
		int logId = ByteBuffer.wrap(stored).getInt();
		return new LogRecord(name, logId,
				LogHeader.of(logId, name, Arrays.copyOfRange(stored, Integer.BYTES, stored.length)));
	}

	/** Returns the names of the logs that contain data. */
	static Set<String> used(RocksIterator iterator) {
		Set<String> names = new HashSet<>();
		for (iterator.seek(Keys.log("")); iterator.isValid(); iterator.next()) {
			LogRecord log = stored(Keys.nameOf(iterator.key()), iterator.value());
			if (log.header().state().acceptedIndex() > 0) {
				names.add(log.name());
			}
		}
		return names;
	}

	private static int nextId(RocksIterator iterator) {
		int next = 1;
		for (iterator.seek(Keys.log("")); iterator.isValid(); iterator.next()) {
			next = Math.max(next, ByteBuffer.wrap(iterator.value()).getInt() + 1);
		}
		return next;
	}

	byte[] toBytes() {
		byte[] bytes = this.header.toBytes(this.logId, this.name);
		return ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(this.logId).put(bytes).array();
	}

}
