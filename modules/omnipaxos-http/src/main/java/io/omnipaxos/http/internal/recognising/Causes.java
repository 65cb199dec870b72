package io.omnipaxos.http.internal.recognising;

import org.jspecify.annotations.Nullable;

/** Finds the causes of exceptions. */
public final class Causes {

	private Causes() {
	}

	/** Returns the first cause of a type, or {@code null} if there is none. */
	public static <T extends Throwable> @Nullable T find(Class<T> type, @Nullable Throwable failure) {
		Throwable cause = failure;
		while (cause != null && !type.isInstance(cause)) {
			cause = cause.getCause();
		}
		return (cause != null) ? type.cast(cause) : null;
	}

}
