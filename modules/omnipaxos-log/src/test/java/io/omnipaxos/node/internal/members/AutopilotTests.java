package io.omnipaxos.node.internal.members;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.Autopilot.Ask;
import io.omnipaxos.node.internal.members.Autopilot.Blocked;
import io.omnipaxos.node.internal.members.Autopilot.Idle;
import io.omnipaxos.node.internal.members.Autopilot.Propose;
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

/** How node 3 changes the voters of the logs that it leads. */
class AutopilotTests {

	private static final VoterRules RULES = new VoterRules(3, Duration.ofSeconds(10), null, false);

	static Stream<Arguments> firstLog() {
		return Stream.of(argumentSet("the voters are right", threeVoters().has(TEXTS, ALL, 9), Idle.CONTENT),
				argumentSet("another node leads", lastVoter().with(Trait.FOLLOWS, 3), Idle.CONTENT),
				argumentSet("an answer is missing", lastVoter().with(Trait.ASKED, 4), Idle.WAITING),
				argumentSet("a voter is away", threeVoters().has(TEXTS, ALL, 9).with(Trait.GONE, 5), propose(3, 4, 9)),
				argumentSet("it has no successor", threeVoters().with(Trait.GONE, 5), Idle.CONTENT),
				argumentSet("the majority would need a silent voter", lastVoter().with(Trait.SILENT, 5), Idle.CONTENT),
				argumentSet("no node needs a log", lastVoter(), propose(4, 5)),
				argumentSet("the successor has a copy", offering(ALL), propose(4, 5, 9)),
				argumentSet("only a starting node has one", offering(ALL).has(TEXTS, ALL, 6).with(Trait.STARTS, 9),
						propose(4, 5, 9)),
				argumentSet("the successor has none", offering(0).with(Trait.STARTS, 9),
						blocked("no successor has copied the logs [wishes]", 4, 5)),
				argumentSet("the voter waits no longer", lastVoter().successor(0).with(Trait.STARTS, 9), propose(4, 5)),
				argumentSet("the log would begin again", lastVoter().successor(0),
						blocked("none of these has log wishes", 4, 5, 9)),
				argumentSet("the log would be forgotten", lastVoter().with(Trait.UNINFORMED, 4),
						blocked("these have not stored which logs exist", 4, 5)),
				argumentSet("a log lacks a voter", threeVoters().voters(WISHES, 1, 3).has(WISHES, ALL, 3, 4),
						propose(3, 4, 5)));
	}

	@ParameterizedTest
	@MethodSource("firstLog")
	void theVotersChangeOnceNoLogIsInDanger(Scene scene, Autopilot.Step expected) {
		assertThat(autopilot(scene).next(scene.view(), false)).isEqualTo(expected);
	}

	static Stream<Arguments> laterLog() {
		return Stream.of(argumentSet("all have it", moved().has(WISHES, ALL, 4, 5, 9), List.of(4L, 5L, 9L)),
				argumentSet("a release lacks it", moved().has(WISHES, ALL, 4, 9), List.of(4L, 9L)),
				argumentSet("a new voter has no entry", moved().has(WISHES, ALL, 4).has(WISHES, 0, 9), List.of(4L)),
				argumentSet("a voter has just crashed", moved().has(WISHES, ALL, 4, 9).with(Trait.CUT_OFF, 4),
						List.of(9L)),
				argumentSet("no voter has an entry", moved().has(WISHES, 0, 4, 9), List.of()),
				argumentSet("a disk lacks it", moved().has(WISHES, ALL, 4, 9).with(Trait.DISK, 3, 4, 5, 9), List.of()));
	}

	@ParameterizedTest
	@MethodSource("laterLog")
	void aLaterLogFollowsWithTheVotersThatHaveIt(Scene scene, List<Long> expected) {
		ClusterView view = scene.view();

		assertThat(view.log(WISHES).flatMap(view::following).map(ClusterConfig::nodes).orElse(List.of()))
			.map(NodeId::value)
			.isEqualTo(expected);
	}

	@Test
	void onlyAnswersSinceAnElectionOrAStopCount() {
		Autopilot autopilot = autopilot(lastVoter());

		assertThat(autopilot.next(lastVoter().with(Trait.FOLLOWS, 3).view(), false)).isEqualTo(new Ask(List.of()));
		assertThat(autopilot.next(threeVoters().view(), false)).isEqualTo(new Ask(List.of(new NodeId(3))));
	}

	@Test
	void oneChangeIsMadeAtATime() {
		assertThat(autopilot(lastVoter()).next(lastVoter().view(), true)).isEqualTo(Idle.WAITING);
	}

	private static Scene offering(int copied) {
		return lastVoter().with(Trait.OFFERS, 3).successor(copied);
	}

	private static Scene moved() {
		return lastVoter().has(TEXTS, ALL, 9).voters(TEXTS, 2, 4, 5, 9).voters(WISHES, 1, 3, 4);
	}

	private static Propose propose(long... voters) {
		return new Propose(TEXTS, ClusterConfig.of(1, 3, 4, 5), ClusterConfig.of(2, voters));
	}

	private static Blocked blocked(String reason, long... voters) {
		return new Blocked(ClusterConfig.of(2, voters), reason);
	}

	private static Autopilot autopilot(Scene scene) {
		return new Autopilot(scene.view(), RULES);
	}

}
