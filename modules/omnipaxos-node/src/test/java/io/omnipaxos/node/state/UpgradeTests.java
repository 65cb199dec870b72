package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.state.Inventory.Reserve;
import io.omnipaxos.node.state.Inventory.Restock;
import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import io.omnipaxos.node.state.StateStatus.Condition;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Nodes with two versions of an application, of which one knows more commands. */
class UpgradeTests {

	private static final StateType<Inventory> OLD = StateType.of(Inventory.class, Restock.class);

	private static final StateType<Inventory> NEW = StateType.of(Inventory.class, Restock.class, Reserve.class);

	private static final StateType<Inventory> LATER = StateType.of(Inventory.class, RestockOfLater.class);

	private static final AtomicBoolean EXPIRED = new AtomicBoolean();

	private final StateCluster<Inventory> cluster = new StateCluster<>(3, OLD);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void aNodeWaitsForItsUpgradeWhereItDoesNotKnowACommand() {
		answer(this.cluster.state(1).submit(new Restock("book", 10)));
		this.cluster.restart(3, NEW);
		this.cluster.restart(2, NEW);
		answer(this.cluster.state(3).submit(new Reserve("book", 4)));
		answer(this.cluster.state(3).submit(new Restock("book", 1)));

		Awaitility.await().until(() -> this.cluster.state(1).status().condition() == Condition.WAITING_FOR_UPGRADE);
		assertThat(this.cluster.state(1).status().problem()).contains(
				"a command 'reserve' at index 1, which this version of the application does not know",
				"if its class was renamed, annotate that with @CommandName(\"reserve\")");
		assertThat(this.cluster.state(1).status().applied()).isEqualTo(1);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit(new Restock("book", 1))))
			.withCauseInstanceOf(StateUnavailableException.class);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.state(1).read((it) -> it.stock("book")).join())
			.satisfies(
					(refused) -> assertThat(refused.getCause()).isInstanceOfSatisfying(StateUnavailableException.class,
							(cause) -> assertThat(cause.condition()).isEqualTo(Condition.WAITING_FOR_UPGRADE)));

		this.cluster.restart(1, OLD);
		Awaitility.await().until(() -> this.cluster.state(1).status().condition() == Condition.WAITING_FOR_UPGRADE);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit(new Restock("book", 1))))
			.withCauseInstanceOf(StateUnavailableException.class);

		this.cluster.restart(1, NEW);
		assertThat(this.cluster.state(1).read((it) -> it.stock("book")).join()).isEqualTo(7);
	}

	/**
	 * It would behave differently from the others, because it does not know the new
	 * component.
	 */
	@Test
	void aNodeWaitsForItsUpgradeWhereACommandSaysMoreThanItKnows() {
		this.cluster.restart(3, LATER);
		this.cluster.restart(2, LATER);
		answer(this.cluster.state(3).submit(new RestockOfLater("book", 10, null)));
		assertThat(this.cluster.state(1).readAfter(0, (it) -> it.stock("book")).join()).isEqualTo(10);
		answer(this.cluster.state(3).submit(new RestockOfLater("book", 10, 2)));

		Awaitility.await().until(() -> this.cluster.state(1).status().condition() == Condition.WAITING_FOR_UPGRADE);
		assertThat(this.cluster.state(1).status().problem()).contains("a command 'restock' that this node can't read",
				"\"broken\"");

		this.cluster.restart(1, LATER);
		assertThat(this.cluster.state(1).read((it) -> it.stock("book")).join()).isEqualTo(18);
	}

	/**
	 * It would drop the unknown component, and its next snapshot would make that
	 * permanent.
	 */
	@Test
	void anOlderReleaseRefusesASnapshotThatSaysMoreThanItKnows() {
		byte[] snapshot = snapshotOfNote();

		assertThatExceptionOfType(UnknownToThisVersionException.class).isThrownBy(() -> OLD.image().read(snapshot))
			.withMessage("a snapshot with [Inventory.notes], and with what the commands [note] have done");
	}

	/**
	 * A client repeats a request while nodes are upgraded, at a node of either release.
	 */
	@Test
	void aRequestIsTheSameWhereAReleaseSaysMoreOfIt() {
		this.cluster.restart(3, LATER);
		answer(this.cluster.state(1).submit("first", new Restock("book", 10)));
		answer(this.cluster.state(1).submit("second", new Restock("pen", 10)));
		this.cluster.restart(2, LATER);
		this.cluster.restart(1, LATER);
		answer(this.cluster.state(1).submit("third", new RestockOfLater("ink", 10, 2)));
		StateCluster.answer(this.cluster.log(1).snapshot(false));
		this.cluster.restart(1);

		assertThat(answer(this.cluster.state(1).submit("first", new RestockOfLater("book", 10, 2)))).isEqualTo(10);
		assertThat(answer(this.cluster.state(2).submit("third", new RestockOfLater("ink", 10, null)))).isEqualTo(8);
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit("second", new RestockOfLater("pen", 11, 2))))
			.withCauseInstanceOf(RequestIdReusedException.class);
		assertThat(this.cluster.state(3).read((it) -> it.stock("book") + it.stock("pen")).join()).isEqualTo(20);
	}

	/** The same if it knows the command, but not all of its components. */
	@Test
	void anOlderReleaseRefusesASnapshotOfCommandsThatSaidMoreThanItKnows() {
		StateType<CountedSales> later = StateType.of(CountedSales.class, SellOfLater.class);
		StateType<Sales> earlier = StateType.of(Sales.class, Sell.class);
		StateMachine<CountedSales> machine = later.image().begin();
		sell(machine, later, new SellOfLater("book", List.of(new Line(Channel.SHOP, null)), null));
		byte[] nothingNew = later.image().write(machine);

		assertThat(earlier.image().read(nothingNew).state().sold).containsOnly(Map.entry("book", 1));

		sell(machine, later, new SellOfLater("book", List.of(new Line(Channel.WEB, null)), null));
		assertRefused(earlier, later.image().write(machine), "sell.lines.channel.WEB");

		StateMachine<CountedSales> other = later.image().begin();
		sell(other, later, new SellOfLater("book", List.of(new Line(Channel.SHOP, 3)), "gift"));
		assertRefused(earlier, later.image().write(other), "sell.lines.discount, sell.note");
	}

	/**
	 * The previous release knows only complete commands, and checks their names there: it
	 * treats the name of a component like a command of a later release, and waits instead
	 * of dropping a field.
	 */
	@Test
	void aSnapshotNamesWhatCommandsSaidAmongThem() {
		StateType<CountedSales> type = StateType.of(CountedSales.class, SellOfLater.class);
		StateMachine<CountedSales> machine = type.image().begin();
		sell(machine, type, new SellOfLater("book", List.of(), "gift"));

		assertThat(new String(type.image().write(machine), StandardCharsets.UTF_8))
			.contains("\"commands\":[\"sell\",\"sell.lines\",\"sell.note\",\"sell.sku\"]");
	}

	private static <S> void sell(StateMachine<S> machine, StateType<S> type, Command<S, ?> command) {
		machine.apply(machine.next(), new StateEntry.Submission(new StateEntry.Origin(1, 1, machine.next()), 0, null,
				"sell", type.commands().named("sell").encode(command)));
	}

	private static void assertRefused(StateType<?> type, byte[] snapshot, String said) {
		assertThatExceptionOfType(UnknownToThisVersionException.class).isThrownBy(() -> type.image().read(snapshot))
			.withMessage("a snapshot with [Sales.byChannel], and with what the commands [%s] have done", said);
	}

	/** One after the other, because both at once look like an older release. */
	@Test
	void aLaterReleaseMayDropAFieldAndThenItsCommand() {
		StateType<Inventory> withoutField = StateType.of(Inventory.class, Restock.class, NoteOfLater.class);
		StateMachine<Inventory> machine = withoutField.image().read(snapshotOfNote());

		assertThat(OLD.image().read(withoutField.image().write(machine)).state().stock("book")).isEqualTo(10);
	}

	private static byte[] snapshotOfNote() {
		StateType<NotedInventory> type = StateType.of(NotedInventory.class, Note.class);
		StateMachine<NotedInventory> machine = type.image().begin();
		machine.apply(0, new StateEntry.Submission(new StateEntry.Origin(1, 1, 1), 0, null, "note",
				type.commands().named("note").encode(new Note("book", "on sale"))));
		return type.image().write(machine);
	}

	@Test
	void saysWhereALogHeldEntriesBefore() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StateEntryCodec.decode("{\"key\":\"a\"}".getBytes(StandardCharsets.UTF_8)))
			.withMessageContaining("Set another name for the state's log");
	}

	/** Every node reads the command again when it starts. */
	@Test
	void aNodeSaysWhereACommandIsRefusedByItsOwnConstructor() {
		StateType<Inventory> held = StateType.of(Inventory.class, Hold.class);
		this.cluster.restart(3, held);
		this.cluster.restart(2, held);
		this.cluster.restart(1, held);
		answer(this.cluster.state(1).submit(new Hold("book")));
		EXPIRED.set(true);
		try {
			this.cluster.restart(1, held);
			Awaitility.await()
				.untilAsserted(() -> assertThat(this.cluster.state(1).status().problem()).contains("a command 'hold'",
						"the offer has expired", "at index 0, which its own constructor rejects"));
		}
		finally {
			EXPIRED.set(false);
		}
	}

	static class Sales {

		final Map<String, Integer> sold = new TreeMap<>();

	}

	enum ChannelOfEarlier {

		SHOP

	}

	record LineOfEarlier(ChannelOfEarlier channel) {
	}

	record Sell(String sku, List<LineOfEarlier> lines) implements Command<Sales, Integer> {

		@Override
		public Integer applyTo(Sales sales, Applied at) {
			return sales.sold.merge(this.sku, this.lines.size(), Integer::sum);
		}

	}

	static class CountedSales {

		private final Map<String, Integer> sold = new TreeMap<>();

		private final Map<String, Integer> byChannel = new TreeMap<>();

	}

	enum Channel {

		SHOP, WEB

	}

	record Line(Channel channel, @Nullable Integer discount) {
	}

	@CommandName("sell")
	record SellOfLater(String sku, List<Line> lines, @Nullable String note) implements Command<CountedSales, Integer> {

		@Override
		public Integer applyTo(CountedSales sales, Applied at) {
			this.lines.forEach((line) -> sales.byChannel.merge(line.channel().name(), 1, Integer::sum));
			return sales.sold.merge(this.sku, this.lines.size(), Integer::sum);
		}

	}

	record Hold(String sku) implements Command<Inventory, Boolean> {

		Hold {
			if (EXPIRED.get()) {
				throw new IllegalArgumentException("the offer has expired");
			}
		}

		@Override
		public Boolean applyTo(Inventory inventory, Applied at) {
			return inventory.stock(this.sku) > 0;
		}

	}

	/** The state of a later release. */
	static class NotedInventory {

		private final Map<String, Integer> stock = new TreeMap<>(Map.of("book", 10));

		private final Map<String, String> notes = new TreeMap<>();

	}

	record Note(String sku, String text) implements Command<NotedInventory, Integer> {

		@Override
		public Integer applyTo(NotedInventory inventory, Applied at) {
			inventory.notes.put(this.sku, this.text);
			return inventory.stock.size();
		}

	}

	/** The same command, after notes are no longer used. */
	@CommandName("note")
	record NoteOfLater(String sku, String text) implements Command<Inventory, Integer> {

		@Override
		public Integer applyTo(Inventory inventory, Applied at) {
			return inventory.stock(this.sku);
		}

	}

	/**
	 * The command of a later release, with more components, and a method that looks like
	 * one.
	 */
	@CommandName("restock")
	record RestockOfLater(String sku, int quantity, @Nullable Integer broken) implements Command<Inventory, Integer> {

		public int getWhole() {
			return (this.broken != null) ? this.quantity - this.broken : this.quantity;
		}

		@Override
		public Integer applyTo(Inventory inventory, Applied at) {
			return new Restock(this.sku, getWhole()).applyTo(inventory, at);
		}

	}

}
