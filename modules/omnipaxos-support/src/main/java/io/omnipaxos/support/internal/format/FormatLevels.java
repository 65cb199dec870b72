package io.omnipaxos.support.internal.format;

import io.omnipaxos.core.storage.StorageException;

/**
 * The format levels of this release. A level is the number of the oldest release that can
 * read a cluster's data, so only a release with new stored forms adds one.
 */
public final class FormatLevels {

	/** The level of data that name none. */
	public static final int FIRST = 8;

	/** The level of all stored forms that are new in this release. */
	public static final int NEWEST = 11;

	private FormatLevels() {
	}

	/**
	 * Returns a level that was read.
	 * @throws StorageException if a later release has written it
	 */
	public static int readable(int level) {
		if (level > NEWEST) {
			throw new StorageException(("The data have the format level %s, and this release of OmniPaxos reads levels"
					+ " up to %s. Start the release that wrote them")
				.formatted(level, NEWEST), null);
		}
		return level;
	}

}
