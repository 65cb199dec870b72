package io.omnipaxos.autoconfigure.internal;

import java.io.Serial;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A log would start empty next to stored data that the application does not open. */
public final class RenamedLogException extends IllegalStateException {

	@Serial
	private static final long serialVersionUID = 1L;

	private final String remedy;

	/**
	 * Creates an exception.
	 * @param created logs that the storage does not have yet
	 * @param orphaned logs with data that no type names, of which there is at least one
	 * @param givenUp present value of {@code omnipaxos.storage.given-up}
	 */
	public RenamedLogException(List<String> created, List<String> orphaned, List<String> givenUp) {
		super(("The logs %s would start empty, although the storage has data in %s, which no type of the application"
				+ " names")
			.formatted(created, orphaned));
		this.remedy = """
				If you have renamed a class, give it the previous name of its log: @ReplicatedEntry(name = "%1$s") on \
				entries, or @ReplicatedState(name = "%1$s") on a state.
				To start without that data, set 'omnipaxos.storage.given-up' to '%2$s'. It stays in the storage."""
			.formatted((orphaned.size() == 1) ? orphaned.getFirst() : "...",
					Stream.concat(givenUp.stream(), orphaned.stream()).collect(Collectors.joining(",")));
	}

	/** Returns how to start the application, in whole sentences. */
	public String remedy() {
		return this.remedy;
	}

}
