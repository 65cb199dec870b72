package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;

import io.omnipaxos.node.state.StateEntry.Comparison;
import io.omnipaxos.node.state.StateEntry.Later;
import io.omnipaxos.node.state.StateEntry.Need;
import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Pause;
import io.omnipaxos.node.state.StateEntry.Submission;
import io.omnipaxos.support.internal.copy.StateFormat;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The storage tool recognises what states write today, and nothing else. */
class StateFormatTests {

	private static final byte[] JSON = "{\"next\":\"of another log\"}".getBytes(StandardCharsets.UTF_8);

	private static final long NOW = Instant.parse("2027-01-31T03:00:00Z").toEpochMilli();

	@Test
	void everyKindOfCommandIsRecognised() {
		for (Origin origin : List.of(new Origin(1, 0, 0), new Origin(1L << 51, -1, Long.MAX_VALUE, true))) {
			assertThat(List.of(StateEntryCodec.encode(new Submission(origin, NOW, null, "Book", JSON)),
					StateEntryCodec.encode(new Submission(origin, NOW, "request", "Book", JSON)),
					StateEntryCodec.encode(new Later(origin, NOW, 0, null, "Book", JSON)),
					StateEntryCodec.encode(new Later(origin, NOW, 0, "name", "Book", JSON))))
				.allMatch(StateFormat::isCommand)
				.allMatch(StateFormat::mayBeEntry);
		}
	}

	@Test
	void otherEntriesOfAStateAreNoCommands() {
		assertThat(List.of(StateEntryCodec.encode(new Comparison()), StateEntryCodec.encode(new Pause("pay", true)),
				StateEntryCodec.encode(new Need(new Origin(1, 2, 3), "pay", 0, Set.of("Booked")))))
			.allMatch(StateFormat::mayBeEntry)
			.noneMatch(StateFormat::isCommand);
	}

	@Test
	void aSnapshotIsRecognised() {
		StateImage<Counter> image = new StateImage<>(new CommandTypes<>(Counter.class, List.of(Add.class)),
				new PlainStore<>(Counter.class));

		assertThat(StateFormat.isSnapshot(image.write(image.begin()))).isTrue();
	}

	@Test
	void theDataOfOtherLogsAreNot() {
		assertThat(List.of(JSON, new byte[0], new byte[] { 1, 2, 3 },
				new byte[] { 1, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1, 1, 1 }))
			.noneMatch(StateFormat::mayBeEntry)
			.noneMatch(StateFormat::isCommand)
			.noneMatch(StateFormat::isSnapshot);
	}

	static final class Counter {

		int value;

	}

	record Add() implements Command<Counter, Integer> {

		@Override
		public Integer applyTo(Counter counter, Applied at) {
			return ++counter.value;
		}

	}

}
