package io.omnipaxos.autoconfigure.internal;

import java.util.function.Consumer;

import io.omnipaxos.core.storage.StorageFactory;

/**
 * What a storage has to pass before a node writes to it. A check throws to refuse it.
 *
 * @param place checks that the logs are not elsewhere, and may wait for a database. Its
 * result also holds for the instances that take the storage over
 * @param names checks the stored logs against those of this release
 */
public record StorageChecks(Consumer<StorageFactory> place, Consumer<StorageFactory> names) {

	/** Accepts every storage. */
	public static final StorageChecks NONE = new StorageChecks((storage) -> {
	}, (storage) -> {
	});

}
