package io.omnipaxos.core.storage;

import org.jspecify.annotations.Nullable;

/**
 * Stored data are damaged or missing. Neither another attempt nor a restart reads them,
 * but the rest of the storage may be intact.
 */
public final class StorageDamagedException extends StorageException {

	private static final long serialVersionUID = 1L;

	public StorageDamagedException(String message, @Nullable Throwable cause) {
		super(message, cause);
	}

}
