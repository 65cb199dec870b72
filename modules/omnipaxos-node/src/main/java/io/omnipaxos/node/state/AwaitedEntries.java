package io.omnipaxos.node.state;

import java.util.function.Predicate;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;

/** Tells for which entries of a state other instances may wait. Thread-safe. */
record AwaitedEntries(CommandTypes<?> types) implements Predicate<Payload> {

	@Override
	public boolean test(Payload payload) {
		try {
			StateEntry entry = StateEntryCodec.decode(payload.array());
			if (entry instanceof Closed closed) {
				// An instance that takes over an effect reads first.
				return closed.command() != null;
			}
			return !(entry instanceof Submission submission) || this.types.named(submission.command()).isAnnounced();
		}
		catch (UnknownToThisVersionException | IllegalArgumentException ex) {
			// The state reports such an entry when it gets there.
			return true;
		}
	}

}
