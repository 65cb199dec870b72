package io.omnipaxos.autoconfigure.internal;

import java.util.Map;

/** Knows the retentions in annotations, for which an entry type has no component. */
public interface DeclaredRetentions {

	/**
	 * Returns the number of entries by the name of the log, for the types created so far.
	 */
	Map<String, Long> retentions();

}
