package io.omnipaxos.core.storage;

import org.jspecify.annotations.Nullable;

/**
 * A storage is temporarily unavailable, for example because its database does not answer
 * or its connection pool is exhausted. The same operation may succeed later. Reads for a
 * peer that lags behind, for a subscription or for a compaction are repeated. A failed
 * write stops the replica, and so does a failed read at its start.
 */
public class StorageUnavailableException extends StorageException {

	private static final long serialVersionUID = 1L;

	public StorageUnavailableException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
