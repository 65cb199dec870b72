package io.omnipaxos.node.state;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.state.Rooms.Book;
import io.omnipaxos.node.state.Rooms.Booked;
import io.omnipaxos.node.state.Rooms.Flood;
import io.omnipaxos.node.state.Rooms.Left;
import io.omnipaxos.node.state.Rooms.RoomEvent;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.node.state.StateCluster.answer;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Events that commands publish, and their listeners. */
class EventTests {

	private final StateCluster<Rooms> cluster = new StateCluster<>(3, Rooms.TYPE);

	@AfterEach
	void stop() {
		this.cluster.close();
	}

	@Test
	void areTheSameAtTheSamePlacesOnAllNodes() {
		List<List<Event<RoomEvent>>> told = new ArrayList<>();
		for (long pid = 1; pid <= 3; pid++) {
			List<Event<RoomEvent>> events = new CopyOnWriteArrayList<>();
			told.add(events);
			this.cluster.state(pid)
				.followEvents(RoomEvent.class, 0, (batch, next) -> events.addAll(batch), FollowOptions.DEFAULT);
		}
		long first = answer(this.cluster.state(1).submit(new Book("red", "Ann")));
		long second = answer(this.cluster.state(2).submit(new Book("red", "Bob")));

		List<Event<RoomEvent>> expected = List.of(new Event<>(first, 0, new Booked("red", "Ann")),
				new Event<>(second, 0, new Left("red", "Ann")), new Event<>(second, 1, new Booked("red", "Bob")));
		Awaitility.await().untilAsserted(() -> assertThat(told).containsOnly(expected));
		assertThat(told).extracting((events) -> events.stream().map(Event::key).toList())
			.containsOnly(told.get(0).stream().map(Event::key).toList());
		assertThat(told.get(0)).extracting(Event::key).doesNotHaveDuplicates();
	}

	/** The node only has a snapshot then. */
	@Test
	void areThereAfterSnapshotsAndRestarts() {
		answer(this.cluster.state(1).submit(new Book("red", "Ann")));
		long second = answer(this.cluster.state(1).submit(new Book("blue", "Bob")));
		answer(this.cluster.log(1).snapshot(false));
		LongStream.rangeClosed(1, 3).forEach(this.cluster::restart);

		List<Booked> all = new CopyOnWriteArrayList<>();
		List<Booked> later = new CopyOnWriteArrayList<>();
		follow(0, all);
		follow(second, later);
		Awaitility.await().until(() -> all.size() == 2 && later.size() == 1);
		answer(this.cluster.state(3).submit(new Book("green", "Cid")));

		Awaitility.await().until(() -> all.size() == 3 && later.size() == 2);
		assertThat(all).extracting(Booked::guest).containsExactly("Ann", "Bob", "Cid");
		assertThat(later).extracting(Booked::guest).containsExactly("Bob", "Cid");
	}

	@Test
	void ofAClassThatTheStateDoesNotNameAreRefused() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.cluster.state(1)
				.followEvents(String.class, 0, (batch, next) -> batch.clear(), FollowOptions.DEFAULT))
			.withMessageContaining("This state has no event of type java.lang.String");
	}

	private void follow(long from, List<Booked> guests) {
		this.cluster.state(2)
			.followEvents(Booked.class, from, (batch, next) -> batch.forEach((event) -> guests.add(event.value())),
					FollowOptions.DEFAULT);
	}

	@Test
	void areHandedOverAgainWhereTheListenerThrows() {
		List<Integer> sizes = new CopyOnWriteArrayList<>();
		this.cluster.state(1).followEvents(Booked.class, 0, (batch, next) -> {
			sizes.add(batch.size());
			if (sizes.size() == 1) {
				answer(this.cluster.state(1).submit(new Book("blue", "Bob")));
				throw new IllegalStateException("The database is away");
			}
		}, FollowOptions.DEFAULT.named("guests").retrying());
		answer(this.cluster.state(1).submit(new Book("red", "Ann")));

		Awaitility.await().until(() -> sizes.size() == 2);
		assertThat(sizes).containsExactly(1, 2);
		assertThat(this.cluster.log(1).subscriptions()).extracting("name").contains("guests");
	}

	/**
	 * The room for them is limited, and a copy of the state replaces those that were
	 * dropped.
	 */
	@Test
	@Tag("full")
	void oneThatIsTooFarBehindIsToldAndGoesOnFromACopy() {
		answer(this.cluster.state(1).submit(new Book("red", "Ann")));
		long flood = answer(this.cluster.state(1).submit(new Flood(Events.MAX)));
		List<Long> missed = new CopyOnWriteArrayList<>();
		List<Object> told = new CopyOnWriteArrayList<>();
		this.cluster.state(1).followEvents(RoomEvent.class, 0, new EventsListener<RoomEvent>() {

			@Override
			public void onEvents(List<Event<RoomEvent>> events, long next) {
				events.forEach((event) -> told.add(event.value()));
			}

			@Override
			public long onMissed(long first) {
				missed.add(first);
				StateCopy<Rooms> copy = answer(EventTests.this.cluster.state(1).copy());
				told.add(copy.state().guests());
				return copy.next();
			}

		}, FollowOptions.DEFAULT);
		Awaitility.await().until(() -> !told.isEmpty());
		answer(this.cluster.state(1).submit(new Book("blue", "Bob")));

		Awaitility.await().until(() -> told.size() == 2);
		assertThat(missed).containsExactly(flood);
		assertThat(told).containsExactly(Map.of("red", "Ann"), new Booked("blue", "Bob"));
	}

	/** States are not told about these changes, so their last index is lower. */
	@Test
	void areDeliveredAfterASnapshotThatEndsWithAChangeOfMembers() {
		String largeGuest = "x".repeat(300_000);
		answer(this.cluster.state(1).submit(new Book("red", largeGuest)));
		this.cluster.join(4);
		answer(this.cluster.node(1).changeMembers(MemberChange.adding(4).andRemoving(2), Duration.ofSeconds(20)));
		answer(this.cluster.log(1).snapshot(true));
		List<Booked> told = new CopyOnWriteArrayList<>();
		Subscription subscription = this.cluster.state(1)
			.followEvents(Booked.class, 0, (batch, next) -> batch.forEach((event) -> told.add(event.value())),
					FollowOptions.DEFAULT);

		answer(subscription.reached(this.cluster.log(1).indexes().compacted()));
		assertThat(told).containsExactly(new Booked("red", largeGuest));
	}

	/** For example, the log was restored from a backup. */
	@Test
	void aListenerThatWasFurtherThanTheLogCanBeClosed() {
		Subscription subscription = this.cluster.state(1).followEvents(Booked.class, 500, new EventsListener<>() {

			@Override
			public void onEvents(List<Event<Booked>> events, long next) {
				assertThat(events).isEmpty();
			}

			@Override
			public long from(long next) {
				return 300;
			}

		}, FollowOptions.DEFAULT);
		answer(this.cluster.state(1).submit(new Book("red", "Ann")));

		assertThat(CompletableFuture.runAsync(subscription::close)).succeedsWithin(Duration.ofSeconds(5));
	}

}
