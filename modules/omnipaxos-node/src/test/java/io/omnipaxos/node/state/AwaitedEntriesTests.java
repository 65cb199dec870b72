package io.omnipaxos.node.state;

import java.util.List;

import org.junit.jupiter.api.Test;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.node.state.StateEntry.Closed;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.node.state.internal.Unannounced;

import static org.assertj.core.api.Assertions.assertThat;

class AwaitedEntriesTests {

	private static final Origin ORIGIN = new Origin(2, 1, 1, true);

	private final AwaitedEntries awaited = new AwaitedEntries(
			new CommandTypes<>(Object.class, List.of(Book.class, Touch.class)));

	@Test
	void commandsAreAwaitedUnlessTheyAreMarked() {
		assertThat(this.awaited).accepts(submission("book")).rejects(submission("touch"));
	}

	@Test
	void theEndOfAnEffectIsOnlyAwaitedIfItHasACommand() {
		assertThat(this.awaited).accepts(closed("book")).rejects(closed(null));
	}

	@Test
	void entriesThatThisReleaseCannotReadAreAwaited() {
		assertThat(this.awaited).accepts(submission("Newer"), Payload.of(new byte[] { 30 }), Payload.EMPTY,
				Payload.ofText("{}"));
	}

	private static Payload submission(String command) {
		return Payload.of(StateEntryCodec.encode(new Submission(ORIGIN, 0, null, command, new byte[0])));
	}

	private static Payload closed(String command) {
		return Payload
			.of(StateEntryCodec.encode(new Closed(ORIGIN, 0, "pay", new Scheduled.Id(1, 0), command, new byte[0])));
	}

	record Book() implements Command<Object, Boolean> {

		@Override
		public Boolean applyTo(Object state, Applied at) {
			return true;
		}

	}

	@Unannounced
	record Touch() implements Command<Object, Boolean> {

		@Override
		public Boolean applyTo(Object state, Applied at) {
			return true;
		}

	}

}
