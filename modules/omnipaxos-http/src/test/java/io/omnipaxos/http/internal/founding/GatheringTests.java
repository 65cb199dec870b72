package io.omnipaxos.http.internal.founding;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.http.internal.founding.Gathering.Step;
import io.omnipaxos.http.internal.founding.Gathering.Storage;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class GatheringTests {

	private static final int LIVES = 300;

	private static final int VOTERS = 3;

	/** Creates instances that keep the rules, or not. */
	private interface Rules {

		Seeker gathering(long pid, int founders);

	}

	private static final Rules ALL = (pid, founders) -> new Seeker(pid, founders);

	/** Founds a cluster when most of a set have pledged themselves. */
	private static final Rules MOST_GIVE = (pid, founders) -> new Seeker(pid, founders) {

		@Override
		boolean isComplete(Greeting.Pledge open) {
			return 2 * open.given().size() > open.founders().size();
		}

	};

	/** Takes part in several foundings with one ticket. */
	private static final Rules GIVE_AGAIN = (pid, founders) -> new Seeker(pid, founders) {

		@Override
		Ticket renewed(Ticket lapsed) {
			return lapsed;
		}

	};

	private static boolean hasTwoClusters(int lives, int founders, int mostAtOnce) {
		return LongStream.range(0, lives).anyMatch((seed) -> new Foundings(seed, founders, mostAtOnce).live(20) > 1);
	}

	@ParameterizedTest
	@CsvSource({ "3, 4", "4, 5", "5, 6" })
	@Tag("full")
	void thereIsOneClusterWithinTheBound(int founders, int mostAtOnce) {
		assertThat(hasTwoClusters(LIVES, founders, mostAtOnce)).isFalse();
	}

	/** Two of three founders start, and the third one founds another cluster later. */
	@Test
	void thereMayBeTwoWithOneInstanceMore() {
		List<Seeker> all = instances(5, 3);
		Seeker third = all.get(2);
		meet(all.subList(0, 3), 0);
		meet(all.subList(0, 3), 500);
		Step first = step(all.get(0), 1_000, all.get(1).greeting(null), third.greeting(null));
		assertThat(step(all.get(1), 1_000, all.get(0).greeting(null), third.greeting(null))).isEqualTo(first);
		third.step(30_000);
		meet(all.subList(2, 5), 30_000);
		meet(all.subList(2, 5), 30_500);

		assertThat(meet(all.subList(2, 5), 31_000))
			.allSatisfy((second) -> assertThat(second).isInstanceOf(Step.Found.class).isNotEqualTo(first));
	}

	@Test
	void instancesThatMissEachOtherFoundNothing() {
		assertThat(foundTwice(ALL)).isEmpty();
	}

	@Test
	void thereMayBeTwoIfNotAllPledgeThemselves() {
		assertThat(foundTwice(MOST_GIVE)).hasSize(2);
	}

	@Test
	void thereMayBeTwoIfTicketsAreUsedAgain() {
		assertThat(foundTwice(GIVE_AGAIN)).hasSize(2);
	}

	/**
	 * Four instances meet in two different sets, and greetings arrive late. Returns the
	 * clusters that are founded by two instances each.
	 */
	private static Set<Set<Ticket>> foundTwice(Rules rules) {
		Seeker a = rules.gathering(1, 3);
		Seeker b = rules.gathering(2, 3);
		Seeker c = rules.gathering(3, 3);
		Seeker d = rules.gathering(4, 3);
		meet(List.of(a, c, d), 0);
		Greeting first = a.greeting(null);
		Greeting second = d.greeting(null);
		meet(List.of(a, b, c), 3_000);
		Greeting third = b.greeting(null);
		Greeting fourth = c.greeting(null);
		step(a, 6_000, third, fourth);
		step(b, 6_000, a.greeting(null), fourth);
		step(c, 6_000, first, second);
		step(d, 6_000, first, c.greeting(null));
		Greeting ofFirstSet = b.greeting(null);
		Greeting ofSecondSet = d.greeting(null);
		List<Step> steps = new ArrayList<>(
				List.of(step(a, 6_000, ofFirstSet), b.step(6_000), step(c, 6_000, ofSecondSet), d.step(6_000)));
		List.of(a, b, c, d).forEach((one) -> one.step(30_000));
		step(c, 30_000, ofFirstSet);
		step(a, 30_000, ofSecondSet);
		steps.addAll(List.of(c.step(30_000), a.step(30_000)));
		step(b, 30_000, c.greeting(null));
		step(d, 30_000, a.greeting(null));
		steps.addAll(List.of(b.step(30_000), d.step(30_000)));
		Map<Set<Ticket>, Long> founded = steps.stream()
			.filter(Step.Found.class::isInstance)
			.map((found) -> ((Step.Found) found).founders())
			.collect(Collectors.groupingBy((founders) -> founders, Collectors.counting()));
		founded.values().removeIf((count) -> count < 2);
		return founded.keySet();
	}

	private static Step step(Seeker one, long now, Greeting... received) {
		for (Greeting greeting : received) {
			one.receive(greeting, now);
		}
		return one.step(now);
	}

	/** Has all greet each other, and returns what each does then. */
	private static List<Step> meet(List<Seeker> all, long now) {
		for (Seeker one : all) {
			for (Seeker other : all) {
				one.receive(other.greeting(null), now);
			}
		}
		return all.stream().map((one) -> one.step(now)).toList();
	}

	private static List<Seeker> instances(int count, int founders) {
		return LongStream.rangeClosed(1, count).mapToObj((pid) -> new Seeker(pid, founders)).toList();
	}

	@ParameterizedTest
	@CsvSource({ "1, 1", "3, 3", "12, 3" })
	void instancesThatStartTogetherFoundOneCluster(int count, int founders) {
		List<Seeker> all = instances(count, founders);
		List<Step> steps = List.of();
		for (long now = 0; now < 3_000; now += 500) {
			steps = meet(all, now);
		}

		assertThat(steps).containsOnly(new Step.Found(LongStream.rangeClosed(1, count)
			.mapToObj((pid) -> new Ticket(pid, 1, VOTERS))
			.collect(Collectors.toSet())));
	}

	/** Otherwise, some would start a cluster of three voters, and others one of five. */
	@Test
	void instancesWithDifferentSettingsAgreeHowManyVote() {
		List<Seeker> all = LongStream.rangeClosed(1, 5)
			.mapToObj((pid) -> new Seeker(new Ticket(pid, 1, (pid % 2 == 0) ? 5 : VOTERS), 5, Storage.MEMORY))
			.toList();
		meet(all, 0);
		meet(all, 500);

		assertThat(meet(all, 1_000))
			.allSatisfy((step) -> assertThat(((Step.Found) step).voters()).containsExactly(1L, 2L, 3L, 4L, 5L));
	}

	@Test
	void tooFewInstancesWaitForMore() {
		List<Seeker> all = instances(2, 3);
		meet(all, 0);

		assertThat(meet(all, 500)).containsOnly(Step.Wait.FOR_MORE);
	}

	@Test
	void fewOfManyAddressesFoundNothing() {
		List<Seeker> all = instances(3, 3);
		all.forEach((one) -> one.discovered(List.of("at 4", "at 5", "at 6"), 0));
		meet(all, 0);

		assertThat(meet(all, 500)).containsOnly(Step.Wait.FOR_MOST);
	}

	@Test
	void anInstanceJoinsTheClusterThatServes() {
		Seeker one = new Seeker(1, 3);
		Member member = new Member(Map.of("words", "7"), 4, Map.of(8L, "at 8"), true, true, "", 1, false, null);
		one.receive(one.greeting(null), 0);
		one.receive(new Seeker(8, 3).greeting(member), 0);

		assertThat(one.step(0)).isEqualTo(new Step.Join(member));
	}

	/** It has asked none of the others yet, and one of them may have a cluster. */
	@Test
	void nothingIsFoundedBeforeTheAddressesAreKnown() {
		Seeker one = new Seeker(1, 1);
		assertThat(one.step(0)).isEqualTo(Step.Wait.FOR_ADDRESS);
		one.discovered(List.of("at 1", "at 2"), 500);
		one.receive(one.greeting(null), 500);
		one.step(500);

		assertThat(one.step(1_000)).isEqualTo(Step.Wait.FOR_MOST);
	}

	/** Its voters may come back, and have what was answered. */
	@Test
	void noClusterIsFoundedNextToOneThatHasLostItsMajority() {
		List<Seeker> all = instances(3, 3);
		Greeting left = new Seeker(8, 3)
			.greeting(new Member(Map.of("words", "7"), 4, Map.of(), false, true, "", 1, false, null));
		all.forEach((one) -> one.receive(left, 0));
		meet(all, 0);

		assertThat(meet(all, 500)).containsOnly(Step.Wait.FOR_VOTERS);
	}

	@Test
	void anInstanceKnowsItsOwnAddressOnceItHasAnsweredItself() {
		Seeker one = new Seeker(1, 1);
		one.discovered(List.of("at 1"), 0);
		one.receive(one.greeting(null), 0);
		one.discovered(List.of("at 1"), 500);

		assertThat(one.greeting(null).address()).isEqualTo("at 1");
		assertThat(one.contacts().addresses(500)).isEmpty();
	}

	private static Seeker disk(long pid, int attempt, Storage storage) {
		return new Seeker(new Ticket(pid, attempt, VOTERS), 3, storage);
	}

	private static Greeting member(long pid, boolean serves, long entries, long... voters) {
		Map<Long, String> addresses = LongStream.of(voters)
			.boxed()
			.collect(Collectors.toMap((one) -> one, (one) -> ""));
		return new Seeker(pid, 3)
			.greeting(new Member(Map.of("words", "of " + pid), 1, addresses, serves, true, "", entries, true, null));
	}

	@Test
	void aUsedDiskResumesWithoutALeaderAndJoinsNoOtherCluster() {
		Seeker one = disk(1, 7, Storage.USED_DISK).located();
		assertThat(one.step(0)).isEqualTo(new Step.Resume());

		assertThat(step(one, 0, member(8, true, 100, 8))).isEqualTo(new Step.Resume());
	}

	@Test
	void aNewDiskJoinsWithoutALeaderOnlyAsAVoter() {
		Greeting founder = member(8, false, 0, 1, 8, 9);

		assertThat(step(disk(1, 7, Storage.NEW_DISK).located(), 0, founder)).isInstanceOf(Step.Join.class);
		assertThat(step(disk(2, 7, Storage.NEW_DISK).located(), 0, founder)).isEqualTo(Step.Wait.FOR_DISKS);
	}

	/** It has data, although it does not say so before it has found its own address. */
	@Test
	void nothingIsFoundedWithAUsedDiskThatHasNotResumed() {
		List<Seeker> all = List.of(disk(1, 7, Storage.NEW_DISK), disk(2, 7, Storage.NEW_DISK),
				disk(3, 7, Storage.USED_DISK));
		meet(all, 0);
		meet(all, 500);

		assertThat(meet(all, 1_000).subList(0, 2)).containsOnly(Step.Wait.FOR_AGREEMENT);
	}

	@Test
	void aCopyOfADiskWaitsWhileTheOtherOneRuns() {
		Seeker one = disk(1, 7, Storage.USED_DISK).located();
		one.answered("at 2", disk(1, 900, Storage.USED_DISK).greeting(null), 0);

		assertThat(one.step(0)).isEqualTo(Step.Wait.FOR_COPY);
		assertThat(one.greeting(null).address()).isEqualTo("at 1");
		assertThat(one.step(10_000)).isEqualTo(new Step.Resume());
	}

	@Test
	void ofTwoClustersThatWithMoreEntriesIsJoined() {
		Greeting large = member(9, true, 100, 9);

		assertThat(step(new Seeker(1, 3).located(), 0, member(8, true, 1, 8), large))
			.isEqualTo(new Step.Join(large.member()));
	}

	@Test
	void aClusterThatDiscoveryDoesNotNameIsNotJoinedAndDelaysAFounding() {
		Seeker one = new Seeker(1, 1).located();
		one.greeted(member(8, true, 100, 8), 0);

		assertThat(one.step(0)).isEqualTo(Step.Wait.FOR_DISCOVERY);
		assertThat(one.contacts().addresses(0)).isEmpty();
		one.step(10_000);
		assertThat(one.step(10_500)).isInstanceOf(Step.Found.class);
	}

	/** Discovery still has an address that a pod of another deployment has got. */
	@Test
	void aClusterThatNamesThisInstanceIsPreferred() {
		Seeker one = new Seeker(1, 3).located();
		Greeting own = member(8, true, 1, 8);
		Greeting foreign = new Seeker(9, 3).answer(one.greeting(null), member(9, true, 100, 9).member());

		assertThat(step(one, 0, own, foreign)).isEqualTo(new Step.Join(own.member()));
	}

	@Test
	void anAddressThatIsNoLongerNamedCountsOnlyForItsInstanceAndNotForLong() {
		Contacts contacts = new Contacts(false);
		contacts.discovered(List.of("at 2"), 0);
		contacts.answered("at 2", 2, 0);
		contacts.discovered(List.of(), 500);

		assertThat(contacts.answered("at 2", 3, 1_000)).isFalse();
		assertThat(contacts.answered("at 2", 2, Contacts.FORGOTTEN - 1)).isTrue();
		assertThat(contacts.addresses(Contacts.FORGOTTEN)).isEmpty();
	}

	@Test
	void anInstanceThatTheRegistryDoesNotNameYetJoinsButDoesNotFound() {
		Seeker one = new Seeker(1, 1);
		one.contacts().add("at 1", 0);
		one.answered("at 1", one.greeting(null), 0);
		assertThat(one.step(0)).isEqualTo(Step.Wait.FOR_ADDRESS);

		assertThat(step(one, 500, member(8, true, 1, 8))).isInstanceOf(Step.Join.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void endedInstancesInARegistryPreventAFoundingOnlyForAWhile(boolean registry) {
		Seeker one = new Seeker(new Ticket(1, 1, VOTERS), 1, Storage.MEMORY, new Contacts(registry)).located();
		one.discovered(List.of("at 2"), 0);
		assertThat(one.step(Contacts.ENDED - 1)).isEqualTo(Step.Wait.FOR_MOST);

		assertThat(one.step(Contacts.ENDED)).isEqualTo(registry ? Step.Wait.FOR_OTHERS : Step.Wait.FOR_MOST);
	}

}
