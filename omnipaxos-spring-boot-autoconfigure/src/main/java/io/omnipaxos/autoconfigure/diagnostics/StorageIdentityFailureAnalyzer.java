package io.omnipaxos.autoconfigure.diagnostics;

import java.util.Set;

import io.omnipaxos.core.storage.StorageIdentityException;
import io.omnipaxos.storage.internal.move.MoveStage;

import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains a start that was refused because the storage belongs to another node. */
class StorageIdentityFailureAnalyzer extends AbstractFailureAnalyzer<StorageIdentityException> {

	private static final String DESCRIPTION = """
			This node is configured as %s, but its storage was written by %s.

			If it started, it would vote with another node's promises, and decided entries could be lost.""";

	private static final String ACTION = """
			Set 'omnipaxos.cluster.name' and 'omnipaxos.server.pid' to those of the storage, or 'omnipaxos.storage' \
			and 'spring.datasource.url' to the storage of this node.
			If the storage was created by a start with a wrong name or ID, and never served in a cluster, delete it.
			Never copy the storage of one node to start another.""";

	private static final String LEAVING_DESCRIPTION = """
			This node is configured as %s, but a move of its logs to another storage has started, and is not \
			complete: %s.

			No node may start from here while a copy can be used instead.""";

	private static final String LEAVING_ACTION = """
			Repeat the move. Or cancel it, with the command 'cancel' of the same tool: then the node can start from \
			here again.""";

	private static final String UNFINISHED_DESCRIPTION = """
			This node is configured as %s, but its logs have not been moved here completely: %s.

			If it started, it would forget entries that it has decided.""";

	private static final String UNFINISHED_ACTION = """
			Repeat the move to this storage, or set 'omnipaxos.storage' and, for a database, 'spring.datasource.url' \
			to the storage that has the node's logs. After a restore or a move from a 'database:', empty this storage \
			before you repeat the command.""";

	private static final String MOVED_DESCRIPTION = """
			This node is configured as %s, but its logs were moved to another storage: %s.

			If it started, it would forget entries that it has decided since.""";

	private static final String MOVED_ACTION = """
			Set 'omnipaxos.storage' and, for a database, 'spring.datasource.url' to the storage that the logs were \
			moved to, or 'omnipaxos.cluster.discovery' to 'database' if that was a 'database:'. If the node does not \
			start from there either, the move was interrupted: repeat it.""";

	@Override
	protected FailureAnalysis analyze(Throwable rootFailure, StorageIdentityException cause) {
		String found = cause.found();
		if (MoveStage.LEFT.marks(found)) {
			return analysis(MOVED_DESCRIPTION, MOVED_ACTION, cause);
		}
		if (MoveStage.LEAVING.marks(found)) {
			return analysis(LEAVING_DESCRIPTION, LEAVING_ACTION, cause);
		}
		return MoveStage.ARRIVING.marks(found) ? analysis(UNFINISHED_DESCRIPTION, UNFINISHED_ACTION, cause)
				: analysis(DESCRIPTION, ACTION, cause);
	}

	private static FailureAnalysis analysis(String description, String action, StorageIdentityException cause) {
		return new FailureAnalysis(description.formatted(cause.expected(), cause.found()), action, cause);
	}

}
