package io.omnipaxos.autoconfigure.diagnostics;

import java.sql.SQLTransientConnectionException;
import java.util.Set;

import io.omnipaxos.autoconfigure.internal.SharedDirectoryException;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.support.internal.shared.SqlFault;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains a start that failed because a storage can't be opened. */
class StorageFailureAnalyzer extends AbstractFailureAnalyzer<StorageException> {

	private static final String CREATE_SCHEMA = """
			Set 'omnipaxos.storage.jdbc.initialize-schema' to 'always', or run the schema script for the database, \
			which is in io/omnipaxos/storage/jdbc of the module omnipaxos-storage.
			The setting applies to the data source that the node finds automatically, but not to that of a \
			JdbcStorageFactory that the application defines. To use a separate data source for the logs, annotate it \
			with @OmniPaxosDataSource instead.""";

	private static final String CHECK = """
			Check the settings below 'omnipaxos.storage' and, for a database, 'spring.datasource'. If another \
			process has opened the storage, stop it first. In a test, it may be the application of another test \
			class, which Spring caches: set 'omnipaxos.storage.type=memory' or \
			'spring.datasource.generate-unique-name=true', or close that application with @DirtiesContext.
			Nodes with fixed IDs each need their own directory or H2 file, such as ./data/node-${omnipaxos.server.pid}.
			If the disk is full, free some space. If data is damaged or missing, restore what is missing, or treat \
			the storage as lost: see 'When a storage is lost' in docs/log/lost-disk.md.""";

	private static final String START_ELSEWHERE = """
			Start the application in a directory to which it may write: it keeps its log in 'data/omnipaxos' there. \
			To keep it elsewhere, choose another cluster mode: see docs/deploy/modes.md.""";

	private static final String ENLARGE_POOL = """
			Each log keeps a connection while the application runs, and all logs together one more. The pool needs \
			at least two more connections than there are logs, in addition to those of the application: with \
			HikariCP, set 'spring.datasource.hikari.maximum-pool-size'. If it is large enough, the database can't be \
			reached, or accepts no more connections.""";

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StorageException cause) {
		return new FailureAnalysis("The storage of this node can't be opened: " + cause.getMessage(),
				(cause instanceof SharedDirectoryException) ? START_ELSEWHERE : actionAfter(cause.getCause()), cause);
	}

	private static String actionAfter(@Nullable Throwable cause) {
		if (SqlFault.of(cause) == SqlFault.MISSING_TABLE) {
			return CREATE_SCHEMA;
		}
		return (cause instanceof SQLTransientConnectionException) ? ENLARGE_POOL : CHECK;
	}

}
