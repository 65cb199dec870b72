package io.omnipaxos.work;

import java.io.StringWriter;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.objects.internal.shape.GradualWrite;
import io.omnipaxos.objects.internal.shape.PlainObjects;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.End;
import io.omnipaxos.work.internal.state.RunCommand.Store;
import io.omnipaxos.work.internal.state.UserCommand.Send;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.WorkerCommand.Join;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

/** The estimate of the table, compared with a walk over its objects. */
class FootprintTests {

	private static final PlainObjects<WorkTable> OBJECTS = PlainObjects.of(WorkTable.class);

	private static final String METHOD = "orders.fulfil";

	private static final int WORKS = 200;

	private final WorkTable table = new WorkTable();

	private long index;

	@Test
	void followsTheLifeOfWorks() {
		apply(new Join("lock", Set.of(METHOD)));
		applyAndCompare((id) -> new Start(id, METHOD, "1".repeat(100), null));
		applyAndCompare((id) -> store(id, "pay", new Step(Kind.RUN, Phase.DONE, "", "1".repeat(90), 0, 0, 0)));
		applyAndCompare(
				(id) -> new Call(store(id, "part", Step.waiting(Kind.CHILD, "pay", null)), id + "/part", METHOD, "1"));
		applyAndCompare((id) -> new Send(id, "note", "€".repeat(5000), "key"));
		applyAndCompare((id) -> end(id + "/part"));
		applyAndCompare(this::end);
	}

	/**
	 * The size of finished works decides which are kept, so all releases must agree on
	 * it.
	 */
	@Test
	void aTraceCountsUntilItsWorkHasFinished() {
		apply(new Join("lock", Set.of(METHOD)));
		applyAndCompare((id) -> new Start(id, METHOD, "1", Map.of("request", id + "x".repeat(7000))));
		applyAndCompare(this::end);

		assertThat(this.table.work("order-0").bytes).isEqualTo(480 + "order-0".length() + 90);
	}

	@Test
	void aFinishedWorkIsWrittenWithoutItsEmptyFields() {
		apply(new Join("lock", Set.of(METHOD)));
		apply(new Start("a", METHOD, "1", null));
		apply(end("a"));

		// Release 0.0.6 would refuse any field here that it does not know.
		assertThat(JsonMapper.shared().readTree(snapshot()).at("/works/a").propertyNames())
			.containsExactlyInAnyOrder("method", "key", "state", "since", "started", "turn", "outcome", "length");
	}

	@Test
	void aSnapshotHasTheWorksAsTheyWereWhenItBegan() {
		apply(new Join("lock", Set.of(METHOD)));
		List.of("a", "b", "c").forEach((id) -> apply(new Start(id, METHOD, "1", null)));
		long before = OBJECTS.digest(this.table);
		StringWriter text = new StringWriter();

		GradualWrite write = OBJECTS.begin(this.table, this.table.largeMaps(),
				JsonMapper.shared().createGenerator(text), () -> true);
		apply(store("a", "pay", new Step(Kind.RUN, Phase.DONE, "", "1", 0, 0, 0)));
		apply(end("b"));
		apply(new Start("d", METHOD, "1", null));

		assertThat(write.finish()).isEqualTo(before);
		try (JsonParser json = JsonMapper.shared().createParser(text.toString())) {
			json.nextToken();
			assertThat(OBJECTS.digest(OBJECTS.read(json, new HashSet<>()))).isEqualTo(before);
		}
	}

	private void applyAndCompare(Function<String, Command<WorkTable, ?>> command) {
		IntStream.range(0, WORKS).forEach((number) -> apply(command.apply("order-" + number)));
		try (JsonParser json = JsonMapper.shared().createParser(snapshot())) {
			json.nextToken();
			WorkTable restored = OBJECTS.read(json, new HashSet<>());
			assertThat(OBJECTS.digest(restored)).isEqualTo(OBJECTS.digest(this.table));
			assertThat(this.table.heapBytes()).isEqualTo(restored.heapBytes())
				.isCloseTo(OBJECTS.heapBytes(restored), withinPercentage(25));
		}
	}

	private String snapshot() {
		StringWriter text = new StringWriter();
		try (JsonGenerator json = JsonMapper.shared().createGenerator(text)) {
			OBJECTS.write(this.table, json);
		}
		return text.toString();
	}

	private Store store(String id, String name, Step step) {
		return new Store(id, this.table.work(id).turn, 7, name, step);
	}

	private End end(String id) {
		return new End(id, this.table.work(id).turn, false, State.DONE, "1".repeat(90));
	}

	private void apply(Command<WorkTable, ?> command) {
		this.index++;
		command.applyTo(this.table, new Applied(this.index, Instant.parse("2026-01-01T00:00:00Z"), -this.index));
	}

}
