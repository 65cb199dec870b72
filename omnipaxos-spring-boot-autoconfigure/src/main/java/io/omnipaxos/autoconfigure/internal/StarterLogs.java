package io.omnipaxos.autoconfigure.internal;

import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.annotation.ImportCandidates;

/**
 * The logs of the starters for caches, messages, rate limits and sessions. Each names its
 * log in {@code META-INF/spring}, in the imports file of this class.
 * <p>
 * Such a log makes the application a node, whatever the order of auto-configurations. Its
 * entries are confidential: the console does not show them.
 */
public final class StarterLogs {

	private StarterLogs() {
	}

	/** Returns the names of the logs whose starters are on the class path. */
	public static List<String> names(@Nullable ClassLoader classLoader) {
		return ImportCandidates.load(StarterLogs.class, classLoader).getCandidates();
	}

}
