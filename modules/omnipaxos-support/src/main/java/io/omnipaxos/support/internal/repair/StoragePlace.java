package io.omnipaxos.support.internal.repair;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The directory of a storage, with the marks that carry a repair from one process to the
 * next. Its methods throw an {@link java.io.UncheckedIOException} if the disk fails.
 */
public interface StoragePlace {

	/** Name of the file by which provisioning says that a volume is the node's own. */
	String VOLUME_MARKER = "omnipaxos-volume";

	/** How long a decision to set the storage aside waits for the next start. */
	Duration DECISION_LIFE = Duration.ofMinutes(10);

	Path directory();

	/**
	 * Records whether a voter uses this storage, and could get all of its content again.
	 * A process that can't open the storage has no other way to know that.
	 */
	void setRepairable(boolean repairable);

	boolean isRepairable();

	/** Returns whether anything shows that this is no empty mount point. */
	boolean isMounted();

	/** Returns whether the disk can hold a second storage of this size. */
	boolean hasRoom();

	/** Has the next start set the storage aside. This is durable on return. */
	void markDamaged();

	/** Returns the directories with the storages that were set aside. */
	List<Path> copies();

}
