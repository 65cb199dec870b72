package io.omnipaxos.work;

import java.util.stream.Stream;

import io.omnipaxos.objects.internal.json.JsonCodec;
import io.omnipaxos.objects.internal.json.PlainRecords;
import io.omnipaxos.work.Step.Kind;
import io.omnipaxos.work.Step.Phase;
import io.omnipaxos.work.WorkStatus.State;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Every instance reads these commands for every job, so they must not need Jackson. */
class PlainCommandsTests {

	static Stream<WorkCommand<?>> commands() {
		return Stream.of(new UserCommand.Start("id", "receipts.send", "{\"order\":\"17\"}", null),
				new UserCommand.Enqueue(new UserCommand.Start("id", "receipts.send", "17", null), Long.MAX_VALUE, 5, 1),
				new RunCommand.Store("id", 3, -Long.MAX_VALUE, "run",
						new Step(Kind.RUN, Phase.DONE, "", null, 0, 0, 2)),
				new RunCommand.End("id", 3, false, State.DONE, null));
	}

	@ParameterizedTest
	@MethodSource("commands")
	@SuppressWarnings("unchecked")
	void areWrittenAndReadWithoutJackson(WorkCommand<?> command) {
		// Jackson writes the first value of a codec.
		byte[] json = JsonCodec.wholly(command.getClass()).encode(command);
		PlainRecords<Object> plain = (PlainRecords<Object>) PlainRecords.of((Class<?>) command.getClass());

		assertThat(plain.write(command, 0)).isEqualTo(json);
		assertThat(plain.read(json, 0)).isEqualTo(command);
	}

}
