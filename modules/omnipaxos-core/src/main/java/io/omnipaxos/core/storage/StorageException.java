package io.omnipaxos.core.storage;

import org.jspecify.annotations.Nullable;

/**
 * A storage operation has failed. The data of a failed write are stored either completely
 * or not at all.
 */
public class StorageException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	public StorageException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
