package io.omnipaxos.http.internal.founding;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.omnipaxos.http.internal.founding.Greeting.Member;
import io.omnipaxos.http.internal.founding.Greeting.Pledge;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an instance resumes in the cluster of its disk, joins a cluster, or
 * founds one with others. No instance coordinates that, so none can leave it undecided.
 * <p>
 * The first instance that pledges itself to a set was greeted by all others of it, and
 * each of them does so later. So all of them were running, and free, at one moment. A
 * second cluster needs as many free instances, while a majority of the first one runs.
 * <p>
 * Time is given in milliseconds. For one thread.
 */
class Gathering {

	/** An older greeting says nothing. */
	static final long FRESH = 2_000;

	/** After this, a pledge comes to nothing. */
	static final long LAPSE = 10_000;

	private final int wanted;

	private final Storage storage;

	private final Contacts contacts;

	private final int firstAttempt;

	private Ticket ticket;

	/** The latest greeting of each other instance. */
	private final Map<Long, Received> received = new TreeMap<>();

	/** The latest greeting of a cluster that discovery does not name. */
	private @Nullable Received unnamed;

	/** The latest greeting of another process with the node ID of this one. */
	private @Nullable Received copy;

	private Set<Ticket> sees;

	private @Nullable Pledge pledge;

	private long pledgedAt;

	/**
	 * Creates an instance that knows no other.
	 * @param ticket its first ticket
	 * @param wanted how many instances found a cluster at least
	 * @param storage what it has stored
	 * @param contacts addresses of the instances
	 */
	Gathering(Ticket ticket, int wanted, Storage storage, Contacts contacts) {
		this.wanted = wanted;
		this.storage = storage;
		this.contacts = contacts;
		this.firstAttempt = ticket.attempt();
		this.ticket = ticket;
		this.sees = Set.of(ticket);
	}

	/**
	 * Takes the answer to a greeting.
	 * @param address where the other instance is. It may turn out to be this one
	 * @return whether it is another instance that discovery names
	 */
	boolean answered(String address, Greeting answer, long now) {
		Ticket other = answer.ticket();
		if (other.pid() != this.ticket.pid()) {
			boolean named = this.contacts.answered(address, other.pid(), now);
			if (named) {
				receive(new Received(answer, address, now));
			}
			return named;
		}
		if (other.attempt() >= this.firstAttempt && other.attempt() <= this.ticket.attempt()) {
			this.contacts.foundSelf(address);
		}
		else {
			this.copy = new Received(answer, address, now);
		}
		return false;
	}

	/** Takes a greeting that proves the secret. */
	void greeted(Greeting greeting, long now) {
		Member member = greeting.member();
		long pid = greeting.ticket().pid();
		Received latest = new Received(greeting, greeting.address(), now);
		if (this.contacts.contain(pid)) {
			receive(latest);
		}
		else if (member != null && member.holds()) {
			this.unnamed = latest;
		}
	}

	private void receive(Received latest) {
		Ticket other = latest.greeting().ticket();
		Received before = this.received.get(other.pid());
		if (before == null || before.isOlder(FRESH, latest.at())
				|| before.greeting().ticket().attempt() <= other.attempt()) {
			this.received.put(other.pid(), latest);
		}
		this.received.values().removeIf((one) -> one.isOlder(2 * FRESH, latest.at()));
		if (this.pledge != null) {
			this.pledge = this.pledge.and(latest.greeting().pledge());
		}
	}

	/**
	 * Returns what this instance tells the others.
	 * @param member what it says of its cluster, or {@code null} if it is in none
	 */
	Greeting greeting(@Nullable Member member) {
		return new Greeting(this.ticket, this.contacts.ownAddress(), this.sees, this.pledge, member, null);
	}

	/** Returns what this instance answers to a greeting. */
	Greeting answer(Greeting greeting, @Nullable Member member) {
		long pid = greeting.ticket().pid();
		boolean named = (pid == this.ticket.pid()) ? this.contacts.names(greeting.address())
				: this.contacts.contain(pid);
		return new Greeting(this.ticket, this.contacts.ownAddress(), this.sees, this.pledge, member, !named);
	}

	/** Returns how many other members with a disk have answered lately. */
	long disks() {
		return members().filter(Member::disk).count();
	}

	/** Returns whether an instance is starting that is in no cluster yet. */
	boolean expectsNewcomer(long now) {
		return this.contacts.isOneStarting(now) || this.received.values()
			.stream()
			.anyMatch((one) -> one.greeting().member() == null && !one.isOlder(2 * FRESH, now));
	}

	/** Returns where another process has the node ID of this one, or {@code null}. */
	@Nullable String copy(long now) {
		return lately(this.copy, now);
	}

	/**
	 * Returns where a cluster is that greets this instance, although discovery does not
	 * name it, or {@code null}.
	 */
	@Nullable String unnamed(long now) {
		return lately(this.unnamed, now);
	}

	/** Members greet only once in {@link #FRESH}. */
	private static @Nullable String lately(@Nullable Received last, long now) {
		return (last == null || last.isOlder(2 * FRESH, now)) ? null : last.address();
	}

	/** Decides what to do, by the latest greetings. */
	Step step(long now) {
		this.received.values().removeIf((one) -> one.isOlder(FRESH, now));
		if (copy(now) != null) {
			return Step.Wait.FOR_COPY;
		}
		if (this.contacts.ownAddress().isEmpty()) {
			return Step.Wait.FOR_ADDRESS;
		}
		// After all have stopped, there is no leader until a majority has resumed.
		if (this.storage == Storage.USED_DISK) {
			return new Step.Resume();
		}
		Member serving = serving();
		if (serving != null) {
			if (this.pledge != null) {
				renew();
			}
			return new Step.Join(serving);
		}
		return (this.pledge != null) ? await(this.pledge, now) : search(now);
	}

	/**
	 * Of two clusters, returns the one that takes writes. A cluster that does not name
	 * this instance comes last: discovery may still have an address that was reused.
	 */
	private @Nullable Member serving() {
		return Stream.of(greetings().filter(Greeting::isMutual), greetings())
			.flatMap((some) -> members(some).filter(Member::serves).min(Member::compareClusters).stream())
			.findFirst()
			.orElse(null);
	}

	private Step search(long now) {
		Set<Ticket> free = new TreeSet<>(Set.of(this.ticket));
		greetings().filter((one) -> one.member() == null).map(Greeting::ticket).forEach(free::add);
		this.sees = free;
		List<Member> holding = members().filter(Member::holds).toList();
		if (!holding.isEmpty()) {
			return withoutLeader(holding);
		}
		// Until then, discovery may not have found others either.
		if (!this.contacts.namesSelf()) {
			return Step.Wait.FOR_ADDRESS;
		}
		if (unnamed(now) != null) {
			return Step.Wait.FOR_DISCOVERY;
		}
		Set<Ticket> founders = greetings().map(Greeting::pledge)
			.filter((one) -> one != null && one.founders().contains(this.ticket))
			.map(Pledge::founders)
			.min(Comparator.comparing(Gathering::inOrder))
			.orElse(null);
		Step.Wait obstacle = (founders == null) ? obstacle(now) : Step.Wait.FOR_OTHERS;
		if (founders != null || obstacle == Step.Wait.FOR_OTHERS) {
			pledge(new Pledge((founders != null) ? founders : free, Set.of(this.ticket)), now);
		}
		return obstacle;
	}

	/** A founder that was killed before its first promise may be the missing voter. */
	private Step withoutLeader(List<Member> holding) {
		for (Member member : holding) {
			if (this.storage == Storage.NEW_DISK && member.voters().containsKey(this.ticket.pid())) {
				return new Step.Join(member);
			}
		}
		return holding.stream().anyMatch(Member::disk) ? Step.Wait.FOR_DISKS : Step.Wait.FOR_VOTERS;
	}

	private void pledge(Pledge own, long now) {
		Pledge known = own;
		for (Greeting one : greetings().toList()) {
			known = known.and(one.pledge());
		}
		this.pledge = known;
		this.pledgedAt = now;
	}

	private Step await(Pledge open, long now) {
		if (isComplete(open)) {
			return new Step.Found(open.founders());
		}
		// Not all at once, or they would miss each other again and again.
		if (now - this.pledgedAt > LAPSE + this.ticket.pid() % (LAPSE / 2)) {
			renew();
		}
		return Step.Wait.FOR_OTHERS;
	}

	private void renew() {
		this.ticket = renewed(this.ticket);
		this.sees = Set.of(this.ticket);
		this.pledge = null;
	}

	/** Overridden by tests that show why it has to be so, as is the next one. */
	boolean isComplete(Pledge open) {
		return open.given().containsAll(open.founders());
	}

	Ticket renewed(Ticket lapsed) {
		return lapsed.next();
	}

	/**
	 * Returns what keeps this instance from founding a cluster with all that it sees, or
	 * {@link Step.Wait#FOR_OTHERS} if nothing does.
	 */
	private Step.Wait obstacle(long now) {
		if (this.sees.size() < this.wanted) {
			return Step.Wait.FOR_MORE;
		}
		if (2L * this.sees.size() <= this.contacts.count(now) + 1) {
			return Step.Wait.FOR_MOST;
		}
		boolean agreed = greetings().allMatch((one) -> one.member() != null || one.sees().equals(this.sees));
		return agreed ? Step.Wait.FOR_OTHERS : Step.Wait.FOR_AGREEMENT;
	}

	private Stream<Greeting> greetings() {
		return this.received.values().stream().map(Received::greeting);
	}

	private Stream<Member> members() {
		return members(greetings());
	}

	private static Stream<Member> members(Stream<Greeting> greetings) {
		return greetings.flatMap((one) -> Stream.ofNullable(one.member()));
	}

	private static String inOrder(Set<Ticket> tickets) {
		List<Ticket> sorted = tickets.stream().sorted().toList();
		return sorted.toString();
	}

	/** What an instance has stored when it starts. */
	enum Storage {

		/** Nothing, and its node ID ends with its process. */
		MEMORY,

		/** Its node ID, but no promise and no entry, so it may enter any cluster. */
		NEW_DISK,

		/** A promise or an entry, which binds it to its cluster. */
		USED_DISK

	}

	/** What an instance does next. */
	sealed interface Step {

		/** Starts in the configuration that its disk has stored. */
		record Resume() implements Step {
		}

		/** Joins a cluster. */
		record Join(Member cluster) implements Step {
		}

		/** Starts a cluster, as all of these instances do. */
		record Found(Set<Ticket> founders) implements Step {

			/** Returns who votes, even if the settings of the instances differ. */
			List<Long> voters() {
				int most = this.founders.stream().mapToInt(Ticket::voters).max().orElse(1);
				return this.founders.stream().map(Ticket::pid).sorted().limit(most).toList();
			}

		}

		/** Waits. */
		enum Wait implements Step {

			/** The address of this instance is not known. */
			FOR_ADDRESS,

			/** The instances that would found a cluster confirm it to each other. */
			FOR_OTHERS,

			/** Not all instances see the same others yet. */
			FOR_AGREEMENT,

			/** There are too few instances to found a cluster. */
			FOR_MORE,

			/** Too few of the addresses answer. */
			FOR_MOST,

			/** A cluster has lost its majority, which may come back. */
			FOR_VOTERS,

			/** A cluster on disks has no majority, which will come back. */
			FOR_DISKS,

			/** A cluster greets this instance, but discovery does not name it. */
			FOR_DISCOVERY,

			/** Another process has the node ID of this one. */
			FOR_COPY

		}

	}

	/**
	 * The latest greeting of an instance.
	 *
	 * @param greeting what it said
	 * @param address where it is
	 * @param at when that was
	 */
	private record Received(Greeting greeting, String address, long at) {

		boolean isOlder(long duration, long now) {
			return now - this.at > duration;
		}

	}

}
