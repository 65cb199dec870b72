package io.omnipaxos.storage.internal.format;

import io.omnipaxos.core.storage.StorageDamagedException;
import io.omnipaxos.core.storage.StorageException;

/**
 * Creates exceptions for damaged data that explain how to recover.
 */
public final class Damage {

	private static final String ADVICE = "Unless the node repairs itself, treat its storage as lost: see "
			+ "docs/log/lost-disk.md, 'When a storage is lost'";

	private Damage() {
	}

	/**
	 * Returns an exception for damaged data.
	 * @param what what is damaged, and how this was detected
	 */
	public static StorageException of(String what) {
		return new StorageDamagedException("%s. %s".formatted(what, ADVICE), null);
	}

}
