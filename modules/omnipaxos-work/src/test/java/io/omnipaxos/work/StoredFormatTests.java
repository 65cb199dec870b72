package io.omnipaxos.work;

import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.objects.internal.shape.PlainObjects;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.StoredJson;
import io.omnipaxos.work.internal.base.StoredJson.Mapper;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.run.Way;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Line;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import io.omnipaxos.work.internal.state.Worker;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;

/** What released versions have stored, byte for byte. No literal here may change. */
class StoredFormatTests {

	@Test
	void whitespaceAroundJsonNamesItsMapperAndAVagueType() {
		assertThat(StoredJson.parse("\"a\"")).isEqualTo(new StoredJson(Mapper.PLAIN, false, "\"a\""));
		assertThat(StoredJson.parse(" \"DAYS\"")).isEqualTo(new StoredJson(Mapper.BY_NAME, false, "\"DAYS\""));
		assertThat(StoredJson.parse("\t[1]\r")).isEqualTo(new StoredJson(Mapper.APPLICATION, true, "[1]"));
		assertThat(new StoredJson(Mapper.APPLICATION, true, "[1]").text()).isEqualTo("\t[1]\r");
	}

	@Test
	void valuesAreWrittenWithThatWhitespace() {
		Values values = Values.DEFAULT;
		assertThat(values.write(String.class, "a")).isEqualTo("\"a\"");
		assertThat(values.write(TimeUnit.DAYS)).isEqualTo("\"DAYS\"");
		assertThat(values.write(JsonMapper.shared().readTree("{\"a\": 1}"))).isEqualTo(" {\"a\":1}");
		assertThat(values.write(List.of("a", TimeUnit.DAYS))).isEqualTo("[\"a\",\"DAYS\"]");
		assertThat(values.writeResult(List.class, List.of(TimeUnit.DAYS))).isEqualTo(" [ \"DAYS\"]\r");
	}

	@Test
	void tabsAfterANumberNameItsClass() {
		List<Object> numbers = List.of(0, 1L, new BigDecimal("2.0"), BigInteger.valueOf(3), 4f, (short) 5, 6.5);
		String stored = "[0,1\t,2.0\t\t,3\t\t\t,4.0\t\t\t\t,5\t\t\t\t\t,6.5]";
		assertThat(Values.DEFAULT.writeResult(List.class, numbers)).isEqualTo(stored);
		assertThat(Values.DEFAULT.read(List.class, stored)).isEqualTo(numbers);
	}

	@Test
	void theLastLineOfAFailureHasItsClasses() {
		String stored = "java.lang.Error: broken\nClasses: java.lang.Error java.lang.Throwable";
		assertThat(Failure.of(new Error("broken")).text()).isEqualTo(stored);
		assertThat(Failure.parse(stored).classes()).containsExactly("java.lang.Error", "java.lang.Throwable");
		assertThat(Failure.parse("java.lang.Error: broken").classes()).containsExactly("java.lang.Error");
	}

	@Test
	void aSentenceMarksAChildWhoseResultHasNoRoom() {
		String stored = "Its child is done, but the workflow has no room for the result. Cancel the workflow";
		assertThat(new Step(Kind.CHILD, Phase.FAILED, "", stored, 0, 0, 0).lacksRoomForResult()).isTrue();
	}

	@Test
	void theLibraryNamesItsOwnStepsAndChildren() {
		assertThat(Names.ofReceipt("scan", 2)).isEqualTo("scan#2");
		assertThat(Names.ofTimer("approval")).isEqualTo("omnipaxos:limit approval");
		assertThat(Names.ofExtension("an hour", 2)).isEqualTo("omnipaxos:extension 2 an hour");
		assertThat(Names.ofAdded("tax")).isEqualTo("omnipaxos:added tax");
		assertThat(Names.ofPassed("tax")).isEqualTo("omnipaxos:passed tax");
		assertThat(Names.FAILED_BRANCH).isEqualTo("omnipaxos:failed branch");
		assertThat(Names.CAUSE_OF_UNDO).isEqualTo("omnipaxos:cause of undo");
		assertThat(Names.ofWinner("quote")).isEqualTo("omnipaxos:first quote");
		assertThat(Names.ofDeadline("1-a")).isEqualTo("omnipaxos:deadline 1-a");
		assertThat(Names.ofRound("import", 2)).isEqualTo("import#2");
		assertThat(Names.ofWakeUp(17)).isEqualTo("omnipaxos:release 17");
		assertThat(Names.ofChild("order-17", "quote")).isEqualTo("order-17/quote");
		assertThat(Names.ofChild("a".repeat(200), "quote")).isEqualTo("887f30b4-3b28-37f4-a9ac-cceee7d16e6c/quote");
		assertThat(Way.place("pay", "end")).isEqualTo("omnipaxos:685131c7-6f14-3aec-8aa6-0170f59ba1c7");
	}

	@Test
	void decisionsAndTimersAreSleepsWithoutAPlace() {
		assertThat(Step.decision()).isEqualTo(new Step(Kind.SLEEP, Phase.DONE, null, null, 0, 0, 0));
		assertThat(Step.timer(Duration.ofSeconds(1)))
			.isEqualTo(new Step(Kind.SLEEP, Phase.WAITING, null, null, 0, 0, 1000));
	}

	@Test
	void thePlaceOfAPostponedMethodIsTheAnswerThatItCannotRead() {
		assertThat(Work.METHOD).isEmpty();
		assertThat(Step.postponed("approval", "Not a Boolean", null))
			.extracting(Step::kind, Step::phase, Step::after, Step::text, Step::attempts)
			.containsExactly(Kind.RUN, Phase.WAITING, "approval", "Not a Boolean", 1);
	}

	@Test
	void aMessageWithoutAnArrivalIsTheOldestAndHasTheSameDigest() {
		PlainObjects<Work> objects = PlainObjects.of(Work.class);
		Work old;
		try (JsonParser json = JsonMapper.shared().createParser("{\"inbox\":[{\"name\":\"add\",\"json\":\"1\"}]}")) {
			json.nextToken();
			old = objects.read(json, new HashSet<>());
		}
		Work current = new Work();
		Work.Message message = current.newMessage("add", "1", 17);
		current.openInbox().add(message);
		current.lastArrival = message.arrival();
		current.taken("add#1", message);

		assertThat(old.inbox).containsExactly(new Work.Message("add", "1", 0));
		assertThat(objects.digest(old)).isEqualTo(objects.digest(current));
	}

	/** The storage tool looks for this text in snapshots. */
	@Test
	void anArchiveBeginsWithItsCountOfEvictions() {
		WorkTable table = new WorkTable();
		table.archive = new Archive();
		StringWriter text = new StringWriter();
		try (JsonGenerator json = JsonMapper.shared().createGenerator(text)) {
			PlainObjects.of(WorkTable.class).write(table, json);
		}
		assertThat(text.toString()).contains("\"archive\":{\"evictions\":");
	}

	@Test
	void theLinesOfRowsHaveADigestOfTheMethod() {
		assertThat(new Line(Line.Kind.RESTING, "a").name()).isEqualTo("resting cc175b9c0f136a8");
		assertThat(new Line(Line.Kind.BACKLOG, "a").name()).isEqualTo("backlog cc175b9c0f136a8");
		assertThat(new Line(Line.Kind.UNDO, "a").name()).isEqualTo("undo cc175b9c0f136a8");
	}

	@Test
	void theLockOfAWorkerNamesItsNode() {
		assertThat(Worker.newLock(new NodeId(7), 5)).matches("work/2/7/[0-9a-f-]{36}");
		assertThat(new Worker("work/2/7/0a", Set.of()).node()).contains(new NodeId(7));
		assertThat(new Worker("work/0a", Set.of()).node()).isEmpty();
	}

}
