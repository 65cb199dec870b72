package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static io.omnipaxos.objects.internal.shape.StoredForm.digest;
import static io.omnipaxos.objects.internal.shape.StoredForm.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Objects with references to themselves through arguments of their constructors. */
class RingTests {

	@Test
	void keepsACustomerWhoseOrdersHaveIt() {
		Shop shop = new Shop();
		Customer ada = new Customer("ada", new ArrayList<>());
		ada.orders.add(new Order(ada, 7));
		shop.customers.add(ada);

		Shop back = back(shop);

		Customer found = back.customers.get(0);
		assertThat(found.orders.get(0).customer).isSameAs(found);
		assertThat(found.orders.get(0).number).isEqualTo(7);
		assertThat(found.greeting).isEqualTo("Dear ada");
		assertThat(digest(back)).isEqualTo(digest(shop));
		assertThat(write(back)).isEqualTo(write(shop));
	}

	@Test
	void keepsATreeThatIsEnteredAtALeaf() {
		Forest forest = new Forest();
		Node root = new Node(null, new ArrayList<>());
		forest.leaf = new Node(root, new ArrayList<>());
		root.children.add(forest.leaf);

		Forest back = back(forest);

		Node leaf = Objects.requireNonNull(back.leaf);
		assertThat(Objects.requireNonNull(leaf.parent).children).hasSize(1).first().isSameAs(leaf);
		assertThat(digest(back)).isEqualTo(digest(forest));
	}

	/**
	 * The view is empty until the collection behind it is filled, like the one of the
	 * constructor.
	 */
	@Test
	void keepsAViewThatTookThePlaceOfAnEmptyOne() {
		Team team = new Team();
		team.players = Collections.unmodifiableSet(new HashSet<>(List.of(new Player(team))));

		assertThat(back(team).players).hasSize(1);
	}

	@Test
	void fillsAListBeforeAConstructorLooksAtIt() {
		League league = new League();
		league.table = new Table(new CopyOnWriteArrayList<>(List.of(new Row(league))));

		assertThat(Objects.requireNonNull(back(league).table).rows()).hasSize(1);
	}

	/** The components of a record can only be set by its constructor. */
	@Test
	void refusesARecordThatLeadsToItself() {
		Chain chain = new Chain();
		Link link = new Link(new ArrayList<>());
		link.next.add(link);
		chain.links.add(link);

		assertThatExceptionOfType(ShapeException.class).isThrownBy(() -> write(chain))
			.withMessageContaining(
					"A Link refers to itself, which a record can't do when it is restored. Make it a class");
	}

	static class League {

		private @Nullable Table table;

	}

	record Table(List<Row> rows) {

		Table {
			if (rows.isEmpty()) {
				throw new IllegalArgumentException("There is no such table");
			}
		}

	}

	static class Row {

		private final League league;

		Row(League league) {
			this.league = league;
		}

	}

	static class Team {

		private Set<Player> players = Collections.unmodifiableSet(new HashSet<>());

	}

	static class Player {

		private final Team team;

		Player(Team team) {
			this.team = team;
		}

	}

	static class Shop {

		private final List<Customer> customers = new ArrayList<>();

	}

	static class Customer {

		private final String name;

		private final List<Order> orders;

		private final transient String greeting;

		Customer(String name, List<Order> orders) {
			this.name = Objects.requireNonNull(name);
			this.orders = Objects.requireNonNull(orders);
			this.greeting = "Dear " + name;
		}

	}

	static class Order {

		private final Customer customer;

		private final int number;

		Order(Customer customer, int number) {
			this.customer = Objects.requireNonNull(customer);
			this.number = number;
		}

	}

	static class Forest {

		private @Nullable Node leaf;

	}

	static class Node {

		private final @Nullable Node parent;

		private final List<Node> children;

		Node(@Nullable Node parent, List<Node> children) {
			this.parent = parent;
			this.children = Objects.requireNonNull(children);
		}

	}

	static class Chain {

		private final List<Link> links = new ArrayList<>();

	}

	record Link(List<Link> next) {
	}

}
