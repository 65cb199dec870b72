package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.state.Inventory.Delist;
import io.omnipaxos.node.state.Inventory.Reservation;
import io.omnipaxos.node.state.Inventory.Reserve;
import io.omnipaxos.node.state.Inventory.Restock;
import io.omnipaxos.node.state.Inventory.UnknownProductException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** A replicated state from the point of view of a caller on any node. */
class ReplicatedTests {

	private final StateCluster<Inventory> cluster = new StateCluster<>(3, StateType.of(Inventory.class, Restock.class,
			Reserve.class, Delist.class, UnknownProductException.class, Sell.class, SoldOutException.class));

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void answersAtTheNodeThatTookTheCommand() {
		assertThat(answer(this.cluster.state(1).submit(new Restock("book", 10)))).isEqualTo(10);
		assertThat(answer(this.cluster.state(2).submit(new Reserve("book", 8)))).isEqualTo(new Reservation(true, 2));
		assertThat(answer(this.cluster.state(3).submit(new Reserve("book", 8)))).isEqualTo(new Reservation(false, 2));
		assertThat(answer(this.cluster.state(1).submit(new Delist("book")))).isNull();
	}

	@Test
	void readsSeeWhatWasAnsweredAnywhere() {
		answer(this.cluster.state(1).submit(new Restock("book", 10)));

		assertThat(this.cluster.state(3).read((it) -> it.stock("book")).join()).isEqualTo(10);
		assertThat(this.cluster.state(2).readAfter(0, (it) -> it.stock("book")).join()).isEqualTo(10);
		assertThat(this.cluster.state(1).readLocal((it) -> it.stock("book")).join()).isEqualTo(10);
	}

	@Test
	void neverSellsMoreThanThereIs() {
		answer(this.cluster.state(1).submit(new Restock("book", 100)));
		List<CompletableFuture<Reservation>> answers = new ArrayList<>();
		for (int i = 0; i < 300; i++) {
			answers.add(this.cluster.state(1 + i % 3).submit(new Reserve("book", 1)));
		}

		assertThat(answers.stream().map(StateCluster::answer).filter(Reservation::accepted)).hasSize(100);
	}

	/** Commands are answered in their order, also while nodes are added and removed. */
	@Test
	void goesOnWhileTheMembersChange() {
		this.cluster.join(4);
		CompletableFuture<ClusterConfig> change = this.cluster.node(1)
			.changeMembers(MemberChange.adding(4).andRemoving(2), Duration.ofSeconds(20));
		int stock = 0;
		do {
			stock++;
			assertThat(answer(this.cluster.state(1 + stock % 4).submit(new Restock("book", 1)))).isEqualTo(stock);
		}
		while (!change.isDone());

		assertThat(answer(change).nodes()).extracting(NodeId::value).containsExactly(1L, 3L, 4L);
		assertThat(this.cluster.state(4).read((it) -> it.stock("book")).join()).isEqualTo(stock);
		assertThat(this.cluster.state(2).read((it) -> it.stock("book")).join()).isEqualTo(stock);
	}

	@Test
	void aCommandThatThrowsAnswersWithThatAndTheNextIsApplied() {
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).submit(new Delist("none"))))
			.withCauseInstanceOf(UnknownProductException.class);
		assertThat(answer(this.cluster.state(2).submit(new Restock("book", 1)))).isEqualTo(1);
	}

	@Test
	void aRequestIsAppliedOnceAndAnsweredAsOftenAsItComes() {
		answer(this.cluster.state(1).submit(new Restock("book", 10)));
		Reservation first = answer(this.cluster.state(1).submit("order-1", new Reserve("book", 2)));

		assertThat(answer(this.cluster.state(2).submit("order-1", new Reserve("book", 2)))).isEqualTo(first);
		this.cluster.restart(3);
		assertThat(answer(this.cluster.state(3).submit("order-1", new Reserve("book", 2)))).isEqualTo(first);
		assertThat(this.cluster.state(3).read((it) -> it.stock("book")).join()).isEqualTo(8);
	}

	@Test
	void aRequestThatFailedFailsAgain() {
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(1).submit("r", new Delist("none"))));
		answer(this.cluster.state(1).submit(new Restock("none", 1)));

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).submit("r", new Delist("none"))))
			.withCauseInstanceOf(UnknownProductException.class)
			.withMessageContaining("none");
	}

	@Test
	void refusesARequestIdThatStandsForAnotherCommand() {
		answer(this.cluster.state(1).submit("r", new Restock("book", 1)));

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).submit("r", new Restock("book", 2))))
			.withCauseInstanceOf(RequestIdReusedException.class);
	}

	/** Even if one contains the other and more: a release may submit a new type. */
	@Test
	void refusesARequestIdThatStandsForACommandOfAnotherType() {
		answer(this.cluster.state(1).submit("r", new Restock("book", 1)));

		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> answer(this.cluster.state(2).submit("r", new Delist("book"))))
			.withCauseInstanceOf(RequestIdReusedException.class);
		assertThat(answer(this.cluster.state(2).submit("r", new Restock("book", 1)))).isEqualTo(1);
		assertThat(this.cluster.state(2).read((it) -> it.stock("book")).join()).isEqualTo(1);
	}

	@Test
	void remembersAsManyRequestsAsItWasTold() {
		answer(this.cluster.state(2).keepAnswers(2));
		for (String id : List.of("a", "b", "c")) {
			answer(this.cluster.state(1).submit(id, new Restock("book", 1)));
		}

		assertThat(answer(this.cluster.state(3).submit("b", new Restock("book", 1)))).isEqualTo(2);
		assertThat(answer(this.cluster.state(3).submit("a", new Restock("book", 1)))).isEqualTo(4);
	}

	/** Its constructor takes a product, and creates a message from it. */
	@Test
	void anExceptionThatCantBeMadeAgainKeepsItsMessage() {
		answer(this.cluster.state(1).submit("r", new Restock("sold out", 0)));
		for (int time = 0; time < 2; time++) {
			assertThatExceptionOfType(CompletionException.class)
				.isThrownBy(() -> answer(this.cluster.state(1).submit("s", new Sell("sold out"))))
				.withMessageEndingWith("There is no more of 'sold out'");
		}
	}

	@Test
	void refusesWhatIsNoCommandOfThisState() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.cluster.state(1).submit((inventory, at) -> 1))
			.withMessageContaining(
					"is not among the commands of this state, which are [delist, reserve, restock, sell]");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> StateType.of(Inventory.class, Reserve.class, String.class))
			.withMessage("java.lang.String is not a class that implements Command<Inventory, ...>");
	}

	/** Not the state before the first command. */
	@Test
	void aNodeThatHasJustStartedShowsAllThatItHas() {
		for (int i = 0; i < 2000; i++) {
			this.cluster.state(1).submit(new Restock("book", 1));
		}
		answer(this.cluster.state(1).submit(new Restock("book", 1)));
		this.cluster.state(3).read((it) -> it.stock("book")).join();
		// A decision is stored with the next write; a snapshot contains it anyway.
		answer(this.cluster.log(3).snapshot(true));
		this.cluster.restart(3);
		long known = this.cluster.log(3).indexes().decided();
		assertThat(known).isPositive();

		assertThat(this.cluster.state(3).readLocal((it) -> it.stock("book")).join()).isPositive();
		assertThat(this.cluster.state(3).status().applied()).isGreaterThanOrEqualTo(known);
	}

	@Test
	void startsAgainWithWhatItHad() {
		answer(this.cluster.state(1).submit(new Restock("book", 10)));
		this.cluster.restart(1);
		this.cluster.restart(2);
		this.cluster.restart(3);

		assertThat(answer(this.cluster.state(1).submit(new Reserve("book", 1)))).isEqualTo(new Reservation(true, 9));
	}

	record Sell(String sku) implements Command<Inventory, Integer> {

		@Override
		public Integer applyTo(Inventory inventory, Applied at) {
			throw new SoldOutException(this.sku);
		}

	}

	static class SoldOutException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		SoldOutException(String sku) {
			super("There is no more of '%s'".formatted(sku));
		}

	}

}
