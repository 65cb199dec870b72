package io.omnipaxos.node.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;

import io.omnipaxos.node.state.StateEntry.Origin;
import io.omnipaxos.node.state.StateEntry.Submission;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Answers of any length, of which a state remembers a limited amount. */
class LongAnswerTests {

	private static final int LENGTH = 1 << 20;

	private final StateType<Count> type = StateType.of(Count.class, AskText.class, AskPage.class, AskPages.class,
			Seat.class, AskTicket.class, Fail.class, Broken.class);

	private StateMachine<Count> machine = this.type.image().begin();

	@Test
	@Tag("full")
	void answersAreDroppedForLaterOnesAndRequestsNever() {
		Map<String, Command<Count, ?>> requests = new TreeMap<>();
		for (int i = 10; i < 20; i++) {
			requests.put(i + "-text", new AskText(LENGTH));
			requests.put(i + "-page", new AskPage(LENGTH));
			requests.put(i + "-pages", new AskPages(LENGTH));
			requests.put(i + "-short", new AskText(1));
			requests.put(i + "-thrown", new Fail(LENGTH));
		}
		requests.forEach((id, command) -> assertThat(text(submit(id, command))).doesNotContain("no longer known"));
		byte[] snapshot = this.type.image().write(this.machine);
		List<String> remembered = repeat(requests);

		assertThat(snapshot.length).isBetween(7 * LENGTH, 9 * LENGTH);
		assertThat(this.machine.state().applied).isEqualTo(requests.size());
		assertThat(remembered.stream().filter((answer) -> answer.length() >= LENGTH)).hasSize(7);
		assertThat(remembered.stream().filter((answer) -> answer.equals("\"x\""))).hasSize(10);
		assertThat(remembered).filteredOn((answer) -> answer.length() < LENGTH && answer.length() > 3)
			.containsOnly("The command was applied, but its result is no longer known: later results have replaced it");

		this.machine = this.type.image().read(snapshot);
		assertThat(repeat(requests)).isEqualTo(remembered);
		assertThat(this.machine.state().applied).isEqualTo(requests.size());
	}

	private List<String> repeat(Map<String, Command<Count, ?>> requests) {
		List<String> answers = new ArrayList<>();
		requests.forEach((id, command) -> answers.add(text(submit(id, command))));
		return answers;
	}

	/** They are for a node that was behind, which rarely asks. */
	@Test
	void onlyShortOnesAreKeptForCallsWithoutAnId() {
		for (Command<Count, ?> command : List.of(new AskText(LENGTH), new AskPage(LENGTH), new Fail(LENGTH))) {
			assertThat(text(submit(null, command)).length()).isGreaterThanOrEqualTo(LENGTH);
		}
		submit(null, new AskText(1000));

		assertThat(this.type.image().write(this.machine)).hasSizeBetween(1000, 3000);
	}

	@Test
	void whatIsTooLongOrCanNotBeStoredSaysThatTheCommandWasApplied() {
		for (Command<Count, ?> command : List.of(new AskText(8 * LENGTH + 1), new AskPage(8 * LENGTH))) {
			assertThat(text(submit(null, command)))
				.isEqualTo("The command was applied, but its result is no longer known: it has more than 8388608"
						+ " characters");
		}
		assertThat(text(submit(null, new Broken())))
			.startsWith("The command was applied, but its result is no longer known: ")
			.contains("Link");
		assertThat(this.machine.state().applied).isEqualTo(3);
	}

	/** The command is applied, and so must be the next one. */
	@Test
	void anAnswerWhoseOwnCodeThrowsHoldsNothingUp() {
		assertThat(text(submit(null, new AskTicket())))
			.startsWith("The command was applied, but its result is no longer known");
		assertThat(text(submit(null, new AskText(1)))).isEqualTo("x");
	}

	/**
	 * Short answers are not counted, but would be as texts: a restart would drop others.
	 */
	@Test
	void aRestartRemembersThemAsBefore() {
		submit("seat", new Seat(7));
		submit("text", new AskText(1000));

		Answers back = this.type.image().read(this.type.image().write(this.machine)).answers();

		assertThat(back.request("seat")).isNotNull().isEqualTo(this.machine.answers().request("seat"));
		assertThat(back.request("text")).isNotNull().isEqualTo(this.machine.answers().request("text"));
	}

	private @Nullable Answer submit(@Nullable String id, Command<Count, ?> command) {
		CommandType<Count> known = this.type.commands().of(command);
		long index = this.machine.next();
		return this.machine.apply(index,
				new Submission(new Origin(1, 7, index), 0, id, known.name(), known.encode(command)));
	}

	private static String text(@Nullable Answer answer) {
		if (answer instanceof Answer.Thrown thrown) {
			return String.valueOf(thrown.message());
		}
		if (answer instanceof Answer.StoredException failure) {
			return String.valueOf(failure.message());
		}
		return (answer instanceof Answer.Stored stored) ? stored.json()
				: String.valueOf(((Answer.Given) Objects.requireNonNull(answer)).value());
	}

	static class Count {

		private int applied;

		String text(int length) {
			this.applied++;
			return "x".repeat(length);
		}

	}

	record AskText(int length) implements Command<Count, String> {

		@Override
		public String applyTo(Count count, Applied at) {
			return count.text(this.length);
		}

	}

	record Page(String text) {
	}

	record AskPage(int length) implements Command<Count, Page> {

		@Override
		public Page applyTo(Count count, Applied at) {
			return new Page(count.text(this.length));
		}

	}

	record AskPages(int length) implements Command<Count, List<Page>> {

		@Override
		public List<Page> applyTo(Count count, Applied at) {
			return new ArrayList<>(List.of(new Page(count.text(this.length))));
		}

	}

	record Place(long section, UUID hall, UUID seat) {
	}

	record Seat(long number) implements Command<Count, Place> {

		@Override
		public Place applyTo(Count count, Applied at) {
			count.text(0);
			return new Place(this.number, new UUID(0, this.number), new UUID(1, this.number));
		}

	}

	/** Can't be read back, and has no hash code while it has no note. */
	static class Ticket {

		public List<Object> holders = new ArrayList<>();

		public @Nullable String note;

		@Override
		public boolean equals(@Nullable Object other) {
			return other instanceof Ticket ticket && ticket.holders.equals(this.holders);
		}

		@Override
		public int hashCode() {
			return this.holders.hashCode() + Objects.requireNonNull(this.note).hashCode();
		}

	}

	record AskTicket() implements Command<Count, Ticket> {

		@Override
		public Ticket applyTo(Count count, Applied at) {
			Ticket ticket = new Ticket();
			ticket.holders.add(Instant.parse("2026-01-01T00:00:00Z"));
			return ticket;
		}

	}

	record Fail(int length) implements Command<Count, Integer> {

		@Override
		public Integer applyTo(Count count, Applied at) {
			throw new IllegalStateException(count.text(this.length));
		}

	}

	/** Refers to other objects, and possibly back to itself. */
	record Link(String name, List<@Nullable Object> next) {
	}

	record Broken() implements Command<Count, Link> {

		@Override
		public Link applyTo(Count count, Applied at) {
			Link link = new Link(count.text(1), new ArrayList<>());
			link.next().add(link);
			return link;
		}

	}

}
