package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.omnipaxos.node.internal.members.Candidacy.Done;
import io.omnipaxos.node.internal.members.Candidacy.End;
import io.omnipaxos.node.internal.members.Candidacy.Wait;
import io.omnipaxos.node.internal.members.Scene.Trait;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.omnipaxos.node.internal.members.Scene.ALL;
import static io.omnipaxos.node.internal.members.Scene.TEXTS;
import static io.omnipaxos.node.internal.members.Scene.WISHES;
import static io.omnipaxos.node.internal.members.Scene.lastVoter;
import static io.omnipaxos.node.internal.members.Scene.threeVoters;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

/** When node 3 may stop. */
class CandidacyTests {

	private static final Done SAVED = new Done(List.of());

	private static final Done WISHES_LOST = new Done(List.of(WISHES));

	private static final Wait WAITS = Wait.FOR_SUCCESSOR;

	/** Node 9 has the vote in the first log, and some entries of the second. */
	private static Scene moved(int wishes) {
		return lastVoter().successor(wishes).voters(TEXTS, 2, 4, 5, 9);
	}

	private static Scene bothMoved(int wishes) {
		return moved(wishes).voters(WISHES, 2, 9);
	}

	private static Scene dropped() {
		return lastVoter().voters(TEXTS, 2, 4, 5);
	}

	private static Scene stopping() {
		return threeVoters().with(Trait.STOPS, 3);
	}

	static Stream<Arguments> successors() {
		return Stream.of(row("it still votes", lastVoter().successor(ALL), WAITS),
				row("both logs have moved", bothMoved(ALL), SAVED),
				row("an answer is missing", bothMoved(ALL).with(Trait.ASKED, 5), Wait.FOR_ANSWERS),
				row("it might get its vote back", bothMoved(ALL).with(Trait.CHANGES, 4), WAITS),
				row("the leader does not know of the stop", bothMoved(ALL).with(Trait.SILENT, 4), WAITS),
				row("it is not up to date", bothMoved(ALL).with(Trait.AHEAD, 5), WAITS),
				row("the successor has no copy", moved(0), WAITS), row("the successor has a part", bothMoved(5), WAITS),
				row("the successor falls silent with a part", bothMoved(5).with(Trait.SILENT, 9), WAITS),
				row("the successor only answers others", moved(ALL).with(Trait.MUTE, 9), WAITS),
				argumentSet("the successor is out of reach", moved(ALL).with(Trait.GONE, 9), WAITS, WISHES_LOST),
				argumentSet("it is cut off", stopping().with(Trait.GONE, 4, 5), WAITS, new Done(List.of(TEXTS))),
				row("all stop", lastVoter().with(Trait.STOPS, 4, 5), new Done(List.of(TEXTS, WISHES))),
				argumentSet("all stop, and only another node knows a successor",
						stopping().with(Trait.STOPS, 4, 5).with(Trait.OFFERS, 4), WAITS, new Done(List.of(TEXTS))),
				row("all stop, and the node that knew a successor is cut off",
						stopping().with(Trait.STOPS, 4, 5).with(Trait.OFFERS, 4).with(Trait.CUT_OFF, 4),
						new Done(List.of(TEXTS))),
				argumentSet("all stop, and the successor is cut off",
						lastVoter().successor(ALL).with(Trait.STOPS, 4, 5).with(Trait.GONE, 9), WAITS,
						new Done(List.of(TEXTS, WISHES))));
	}

	static Stream<Arguments> droppedLogs() {
		return Stream.of(row("no node needs the log", dropped(), new End(List.of(WISHES))),
				row("a silent node may need it", dropped().successor(0).with(Trait.MUTE, 9), Wait.FOR_ANSWERS),
				row("its end is not stored", dropped().ended(WISHES).with(Trait.UNINFORMED, 4), Wait.FOR_ANSWERS),
				row("its end is stored", dropped().ended(WISHES), WISHES_LOST),
				row("a node that was too slow will miss it", dropped().successor(0), WISHES_LOST),
				row("it stays on the disk", dropped().with(Trait.DISK, 3, 4, 5), SAVED));
	}

	static Stream<Arguments> failedLogs() {
		return Stream.of(row("the others can move the vote", stopping().failed(TEXTS), WAITS),
				row("the others have continued", stopping().failed(TEXTS).with(Trait.AHEAD, 4), SAVED),
				row("the others are no majority", stopping().failed(TEXTS).with(Trait.GONE, 5), SAVED),
				row("it had no vote", stopping().voters(TEXTS, 1, 4, 5).failed(TEXTS).with(Trait.AHEAD, 4), SAVED),
				row("another log still runs", lastVoter().failed(TEXTS).with(Trait.AHEAD, 4), WAITS));
	}

	static Stream<Arguments> disks() {
		return Stream.of(row("there is no successor", stopping().with(Trait.DISK, 3, 4, 5), SAVED),
				row("the successor is in memory", stopping().has(TEXTS, ALL, 9).with(Trait.DISK, 3, 4, 5), SAVED),
				row("the successor has a disk", stopping().has(TEXTS, ALL, 9).with(Trait.DISK, 3, 4, 5, 9), WAITS));
	}

	private static Arguments row(String name, Scene scene, Candidacy.Step always) {
		return argumentSet(name, scene, always, always);
	}

	@ParameterizedTest
	@MethodSource({ "successors", "droppedLogs", "failedLogs", "disks" })
	void aNodeWaitsAsLongAsThatHelpsALog(Scene scene, Candidacy.Step patient, Candidacy.Step impatient) {
		assertThat(candidacy(scene, true).next()).isEqualTo(patient);
		assertThat(candidacy(scene, false).next()).isEqualTo(impatient);
	}

	@Test
	void aNodeOffersTheLogsThatASuccessorMayNeed() {
		assertThat(candidacy(lastVoter(), true).offered()).containsOnly(TEXTS);
		assertThat(candidacy(lastVoter().successor(0).with(Trait.GONE, 9), true).offered()).contains(WISHES);
		assertThat(candidacy(lastVoter().with(Trait.MUTE, 5), true).offered()).contains(WISHES);
		assertThat(new Candidacy(lastVoter().view(), 3, Duration.ZERO, true, true).offered()).contains(WISHES);
		assertThat(candidacy(lastVoter().successor(0), false).offered()).isEmpty();
	}

	@Test
	void aNodeWaitsLessForCopiesIfTheMajorityDependsOnIt() {
		Duration timeout = Duration.ofSeconds(20);

		assertThat(Candidacy.patience(lastVoter().view(), timeout)).hasSeconds(15);
		assertThat(Candidacy.patience(lastVoter().with(Trait.CUT_OFF, 5).view(), timeout)).hasSeconds(15);
		assertThat(Candidacy.patience(lastVoter().with(Trait.STOPS, 5).view(), timeout)).hasSeconds(5);
		assertThat(Candidacy.patience(lastVoter().with(Trait.GONE, 5).view(), timeout)).hasSeconds(5);
	}

	@Test
	void aPartOfALogIsNoCopyIfTheHandOverIsCutShort() {
		assertThat(Candidacy.lost(bothMoved(5).view(), Survey.Answer::has)).containsOnly(WISHES);
	}

	@Test
	void whenAHandOverEndsEachLogIsOnANodeThatStaysOrIsNamedAsLost() {
		Set<List<String>> outcomes = new HashSet<>();
		for (int seed = 0; seed < 3000; seed++) {
			SplittableRandom random = new SplittableRandom(seed);
			Scene scene = any(random);
			if (candidacy(scene, random.nextBoolean()).next() instanceof Done done) {
				Predicate<String> kept = (log) -> LongStream.of(4, 5, 9)
					.anyMatch((node) -> !scene.is(node, Trait.STOPS) && scene.entries(node, log) > 0);
				assertThat(List.of(TEXTS, WISHES)).as("seed %s: %s", seed, scene)
					.allMatch(kept.or(done.lost()::contains));
				outcomes.add(done.lost());
			}
		}
		assertThat(outcomes).contains(List.of(), List.of(WISHES), List.of(TEXTS, WISHES));
	}

	private static Scene any(SplittableRandom random) {
		int wishes = 5 * random.nextInt(3);
		Scene scene = List
			.of(lastVoter().successor(wishes), moved(wishes), bothMoved(wishes),
					dropped().successor(wishes).ended(WISHES))
			.get(random.nextInt(4));
		for (Trait trait : Trait.values()) {
			int odds = (trait == Trait.STOPS) ? 2 : 12;
			scene.with(trait, LongStream.of(4, 5, 9).filter((node) -> random.nextInt(odds) == 0).toArray());
		}
		Stream.of(TEXTS, WISHES).filter((log) -> random.nextInt(6) == 0).forEach(scene::failed);
		return scene;
	}

	private static Candidacy candidacy(Scene scene, boolean patient) {
		return new Candidacy(scene.view(), 3, Duration.ofSeconds(3), patient, false);
	}

}
