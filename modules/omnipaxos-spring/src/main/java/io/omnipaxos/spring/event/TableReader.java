package io.omnipaxos.spring.event;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.spring.internal.tables.TableScan;
import io.omnipaxos.spring.internal.tables.TableSchema;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionException;

/**
 * Reads the tables of a running projection for a comparison. Its exceptions go to other
 * nodes, so their messages never include that of the database, which may quote a row.
 * Thread-safe.
 */
final class TableReader {

	private static final Logger logger = LoggerFactory.getLogger(TableReader.class);

	private static final long ARRIVAL_SECONDS = 15;

	private final RunningProjection running;

	private final Positions positions;

	private final List<String> tables;

	private volatile @Nullable String failure;

	TableReader(RunningProjection running, List<String> tables) {
		this.running = running;
		this.positions = running.reads().positions();
		this.tables = tables;
	}

	/** Returns why the last attempt has failed in the database, or {@code null}. */
	@Nullable String failure() {
		return this.failure;
	}

	String schema() {
		return read(new TableSchema(new JdbcTemplate(this.positions.dataSource()), this.tables)::describe);
	}

	/**
	 * Returns the digests at an index. The projection has arrived there before the
	 * snapshot is taken, and its stored position is not beyond it afterwards. So the
	 * fence only makes success likely, and no result depends on its timing.
	 */
	Map<String, Long> digest(long index, BooleanSupplier wanted) {
		Source source = this.running.source();
		Fence fence = source.projector().fence();
		try {
			awaitArrival(fence, index);
			// A projection only looks at its tables once the log has an entry.
			Map<String, Long> digests = (index == 0) ? Map.of()
					: read(() -> new TableScan(this.positions.dataSource(), this.tables).run(() -> {
						Position stored = this.positions.readInTransaction(source.owner());
						fence.open();
						if (stored.index() > index || stored.isStartingOver() || !wanted.getAsBoolean()) {
							throw new IllegalStateException("its tables have changed before they could be read");
						}
					}, wanted));
			this.failure = null;
			return digests;
		}
		finally {
			fence.open();
		}
	}

	private void awaitArrival(Fence fence, long index) {
		CompletableFuture<Long> reached = this.running.subscription().reached(index);
		try {
			CompletableFuture.anyOf(fence.moveTo(index), reached).orTimeout(ARRIVAL_SECONDS, TimeUnit.SECONDS).join();
		}
		catch (CompletionException ex) {
			throw new IllegalStateException(
					"its projection %s has not reached index %s".formatted(this.running.reads().name(), index), ex);
		}
		finally {
			reached.cancel(false);
		}
	}

	private <R> R read(Supplier<R> query) {
		try {
			return query.get();
		}
		catch (DataAccessException | TransactionException ex) {
			String reason = "one of its tables %s can't be read. Its log has the error".formatted(this.tables);
			if (!this.running.isStopped()) {
				this.failure = reason;
				logger.warn("The tables {} can't be read for a comparison", this.tables, LogLines.escape(ex));
			}
			throw new IllegalStateException(reason, ex);
		}
	}

}
