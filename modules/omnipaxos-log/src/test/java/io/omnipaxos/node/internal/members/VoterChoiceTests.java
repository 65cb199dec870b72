package io.omnipaxos.node.internal.members;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.Candidate.State;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class VoterChoiceTests {

	private static final int WANTED = 3;

	private static final int RUNNING = 4;

	/** Each state, in memory and on a disk. */
	private static final int KINDS = 2 * State.values().length;

	/** Reads a node such as {@code 3:stopping:disk:@a:+}, which has one more log. */
	private static Candidate candidate(String text) {
		List<String> parts = List.of(text.split(":"));
		State state = Stream.of(State.values())
			.filter((one) -> parts.stream().anyMatch(one.name()::equalsIgnoreCase))
			.findFirst()
			.orElse(State.READY);
		return new Candidate(new NodeId(Long.parseLong(parts.get(0))), state, parts.contains("disk"),
				parts.contains("+") ? 2 : 1, parts.contains("dropped") ? Set.of("wishes") : Set.of(),
				parts.stream().filter((part) -> part.startsWith("@")).findFirst().orElse(null));
	}

	private static List<Candidate> candidates(String text) {
		return Stream.of(text.split(" ")).filter((one) -> !one.equals("-")).map(VoterChoiceTests::candidate).toList();
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|',
			textBlock = """
					as many vote as are wanted            | 1                         | 2 3 4          | 1 2 3
					voters that an operator added stay    | 1 2 3 4 5                 | 6              | -
					a node that lacks entries waits       | 1 2                       | 3:behind       | -
					a node that is starting waits         | 1                         | 2:starting     | -
					one that stops is replaced            | 1:stopping 2 3            | 4              | 2 3 4
					or removed                            | 1:stopping 2 3            | 4:starting     | 2 3
					but not while another is silent       | 1:stopping 2:behind 3     | -              | -
					one that is away is replaced          | 1:away 2 3                | 4              | 2 3 4
					but not removed                       | 1:away 2 3                | 4:starting     | -
					unless the others need that to decide | 1:away 2:stopping 3       | -              | 3
					one successor is for one that stops   | 1:away 2:stopping 3       | 4              | 1 3 4
					the last vote goes to a starting node | 1:stopping 2:stopping     | 3:starting 4:starting | 3
					machines are preferred                | 1:stopping 2:@a 3:@b      | 4:@a 5:@c      | 2 3 5
					votes move to other machines          | 1:@a 2:@a 3:@b            | 4:@b 5:@c      | 2 3 5
					but not while a voter is behind       | 1:@a 2:@a 3:@b:behind     | 5:@c           | -
					or for no gain                        | 1:@a 2:@a 3:@b            | 4:@b           | -
					one voter keeps a dropped log         | 1:disk 2:disk 3:disk      | 4:disk:dropped | 2 3 4
					and one is enough                     | 1:disk:dropped 2:disk 3:disk | 4:disk:dropped | -
					a starting node saves a log           | 1:stopping:dropped 2 3    | 4 5:starting:dropped | 2 3 5
					also after the vote was handed over   | 2 3                       | 1:stopping:dropped 5:starting:dropped | 2 3 5
					in place of a voter that is away      | 1:stopping:dropped 2 3:away | 4 5:starting:dropped | 2 4 5
					unless a voter has that log           | 1:stopping:dropped 2:dropped 3 | 4 5:starting:dropped | 2 3 4
					logs count more than machines         | 1:stopping 2:+:@a 3:+:@b  | 4:@c 5:+:@a    | 2 3 5
					votes move to nodes with more logs    | 1 2 3:+                   | 4:+            | 2 3 4
					""")
	void inMemory(String rule, String voters, String others, String next) {
		assertChoice(rule, voters, others, next);
	}

	@ParameterizedTest(name = "{0}")
	@CsvSource(delimiter = '|', textBlock = """
			one that stops is replaced        | 1:disk:stopping 2:disk 3:disk        | 4 5:disk | 2 3 5
			or keeps its vote                 | 1:disk:stopping 2:disk 3:disk        | 4        | -
			a lost disk is replaced           | 1:disk:away 2:disk 3:disk            | 4:disk   | 2 3 4
			but not by memory                 | 1:disk:away 2:disk 3:disk            | 4        | -
			voters that are too many leave    | 1:disk:stopping 2:disk 3:disk 4:disk | -        | 2 3 4
			but memory does not count         | 1:disk:stopping 2:disk 3:disk 4      | -        | -
			a majority on disks stays one     | 1:disk                               | 2 3      | -
			machines count less than disks    | 1:disk:@a 2:disk:@a 3:disk:@a        | 4:@b     | -
			a disk succeeds memory            | 1:stopping 2 3                       | 4 5:disk | 2 3 5
			memory succeeds memory            | 1:stopping 2 3:disk                  | 4        | 2 3 4
			votes move if all can             | 1 2 3:disk                           | 4:disk 5:disk | 2 3 4
			but not to a single disk          | 1 2 3                                | 4:disk   | -
			""")
	void onDisks(String rule, String voters, String others, String next) {
		assertChoice(rule, voters, others, next);
	}

	private static void assertChoice(String rule, String voters, String others, String next) {
		assertThat(VoterChoice.next(candidates(voters), candidates(others), WANTED).orElse(Set.of())).as(rule)
			.isEqualTo(candidates(next).stream().map(Candidate::node).collect(Collectors.toSet()));
	}

	/** Some of four nodes vote, and each is in every possible state. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 3, 4 })
	void theNextVotersCanDecideAndHaveTheirDisks(int voting) {
		for (int state = 0; state < KINDS * KINDS * KINDS * KINDS; state++) {
			List<Candidate> all = new ArrayList<>();
			for (int node = 1, rest = state; node <= RUNNING; node++, rest /= KINDS) {
				all.add(new Candidate(new NodeId(node), List.of(State.values()).get(rest % KINDS / 2), rest % 2 == 0, 1,
						Set.of(), null));
			}
			List<Candidate> voters = all.subList(0, voting);
			VoterChoice.next(voters, all.subList(voting, RUNNING), WANTED)
				.ifPresent((next) -> check(voters, all.stream().filter((one) -> next.contains(one.node())).toList()));
		}
	}

	private static void check(List<Candidate> voters, List<Candidate> next) {
		assertThat(next).as("after %s", voters)
			.isNotEqualTo(voters)
			.hasSizeLessThanOrEqualTo(Math.max(WANTED, voters.size()))
			.noneMatch(Candidate::ends)
			.allMatch((one) -> voters.contains(one) || one.decides())
			.matches((all) -> 2 * next.stream().filter(Candidate::decides).count() > next.size(), "can decide")
			.matches((all) -> disks(next) >= Math.min(WANTED, disks(voters)), "keep their disks")
			.matches((all) -> voters.stream().anyMatch(Candidate::ends)
					|| next.size() >= Math.min(WANTED, voters.size()), "are not fewer");
	}

	private static long disks(List<Candidate> nodes) {
		return nodes.stream().filter(Candidate::disk).count();
	}

}
