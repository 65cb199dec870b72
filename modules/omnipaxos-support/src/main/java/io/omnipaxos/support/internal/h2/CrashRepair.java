package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.Deque;
import java.util.Iterator;

import org.h2.mvstore.Chunk;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.db.Store;
import org.h2.mvstore.tx.Transaction;
import org.h2.mvstore.tx.TransactionStore;

import static io.omnipaxos.support.internal.h2.PrivateMembers.field;
import static io.omnipaxos.support.internal.h2.PrivateMembers.method;

/** Does what H2 leaves undone when it opens a file after a crash. */
final class CrashRepair {

	private final Field deadChunks = field(FileStore.class, "deadChunks", Deque.class);

	private final Field session = field(Transaction.class, "ownerId", int.class);

	private final Field changedMap = field(Class.forName("org.h2.mvstore.tx.Record"), "mapId", int.class);

	private final Method commit = method(TransactionStore.class, "commit", Transaction.class, boolean.class);

	private final Method end = method(TransactionStore.class, "endTransaction", Transaction.class, boolean.class);

	private final Method dropChunk = method(FileStore.class, "dropOrphanedChunk", Chunk.class);

	CrashRepair() throws ReflectiveOperationException {
	}

	/**
	 * Completes the transactions that were stored in the middle of their commit. Some of
	 * their rows would stay invisible and locked.
	 */
	void completeCommits(Store store) throws ReflectiveOperationException {
		TransactionStore transactions = store.getTransactionStore();
		for (Transaction open : transactions.getOpenTransactions()) {
			if (open.getStatus() == Transaction.STATUS_COMMITTED && this.session.getInt(open) == 0) {
				MVMap<?, ?> undoLog = store.getMvStore().openMap("undoLog." + open.getId());
				if (changesSchema(undoLog)) {
					// H2 has loaded the schema without it, and the file has to agree.
					continue;
				}
				this.commit.invoke(transactions, open, true);
				this.end.invoke(transactions, open, true);
			}
		}
	}

	private boolean changesSchema(MVMap<?, ?> undoLog) throws IllegalAccessException {
		int schema = undoLog.getStore().openMap("table.0").getId();
		for (Object change : undoLog.values()) {
			if (this.changedMap.getInt(change) == schema) {
				return true;
			}
		}
		return false;
	}

	/**
	 * The last commit may list obsolete chunks that the next one has overwritten. H2 then
	 * frees no space until they are dropped. Has to run while nothing else writes.
	 */
	void dropOverwrittenChunks(FileStore<?> file) throws ReflectiveOperationException {
		for (Iterator<?> all = ((Deque<?>) this.deadChunks.get(file)).iterator(); all.hasNext();) {
			if (all.next() instanceof Chunk<?> chunk && chunk.block == 0) {
				all.remove();
				this.dropChunk.invoke(file, chunk);
			}
		}
	}

}
