package io.omnipaxos.node.internal.members;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.internal.members.Candidate.State;

/**
 * Chooses the next voters. A voter that stops or is away keeps its vote until there is a
 * successor, because it may return: two of three are easier to find than two of two. Only
 * a voter in memory that stops certainly does not return.
 * <p>
 * A vote never moves from a disk to memory, so a majority on disks stays one, and is
 * there again after all processes have ended.
 */
final class VoterChoice {

	/** The better set of voters is the greater. */
	private static final Comparator<List<Candidate>> QUALITY = Comparator.comparingLong(VoterChoice::disks)
		.thenComparingInt((voters) -> stranded(voters).size())
		.thenComparingInt((voters) -> voters.stream().mapToInt(Candidate::logs).sum())
		.thenComparingLong((voters) -> -pairsOnOneMachine(voters));

	private final List<Candidate> next;

	private final List<Candidate> others;

	private final int wanted;

	private VoterChoice(List<Candidate> voters, List<Candidate> others, int wanted) {
		this.next = new ArrayList<>(voters);
		this.others = new ArrayList<>(others);
		this.wanted = wanted;
	}

	/**
	 * Returns the next voters, or nothing if the present ones are right, or if too few of
	 * the next ones could decide at once.
	 * @param voters present voters
	 * @param others nodes without a vote; the first of several equal ones is chosen
	 * @param wanted number of voters. If an operator has added more, they stay
	 */
	static Optional<Set<NodeId>> next(List<Candidate> voters, List<Candidate> others, int wanted) {
		VoterChoice choice = new VoterChoice(voters, others, wanted);
		voters.stream().filter(Candidate::ends).forEach(choice::replace);
		voters.stream().filter((voter) -> voter.state() == State.AWAY).forEach(choice::replace);
		voters.stream().filter((voter) -> voter.state() == State.STOPPING && voter.disk()).forEach(choice::replace);
		choice.fill();
		choice.keepLogs(Stream.concat(voters.stream(), others.stream()).filter(Candidate::ends).toList());
		if (voters.stream().anyMatch(Candidate::ends)) {
			choice.keepMajority();
		}
		else if (choice.next.equals(voters) && voters.stream().allMatch(Candidate::decides)) {
			choice.improve();
		}
		Set<NodeId> chosen = nodes(choice.next);
		return (choice.canDecide() && !chosen.equals(nodes(voters))) ? Optional.of(chosen) : Optional.empty();
	}

	private void replace(Candidate voter) {
		boolean surplus = (voter.disk() ? disks(this.next) : this.next.size()) > this.wanted;
		int place = this.next.indexOf(voter);
		this.next.remove(place);
		if (!surplus && !addBest(State.READY, (other) -> other.disk() || !voter.disk()) && !voter.ends()) {
			this.next.add(place, voter);
		}
	}

	private void fill() {
		boolean added = true;
		while (added && this.next.size() < this.wanted) {
			added = addBest(State.READY, this::mayJoin);
		}
	}

	private boolean mayJoin(Candidate other) {
		return other.disk() || 2 * disks(this.next) <= this.next.size();
	}

	/**
	 * A log in memory ends with its last voter. So a node that has it gets a vote then,
	 * even if it is still starting.
	 */
	private void keepLogs(List<Candidate> ending) {
		Set<String> endangered = stranded(ending);
		endangered.removeAll(stranded(this.next));
		this.others.stream()
			.filter((other) -> other.decides() && !Collections.disjoint(other.stranded(), endangered))
			.flatMap(this::placesFor)
			.max(Comparator.comparingLong(VoterChoice::deciding).thenComparing(QUALITY))
			.filter((best) -> stranded(best).size() > stranded(this.next).size())
			.ifPresent(this::become);
	}

	/** Returns the sets of voters in which a node is added, or succeeds one. */
	private Stream<List<Candidate>> placesFor(Candidate other) {
		if (this.next.size() < this.wanted && mayJoin(other)) {
			return Stream.of(with(this.next, other));
		}
		// The last ones may only just have been chosen.
		List<Candidate> lastFirst = new ArrayList<>(this.next);
		Collections.reverse(lastFirst);
		return lastFirst.stream().filter((one) -> other.disk() || !one.disk()).map((one) -> with(without(one), other));
	}

	private List<Candidate> without(Candidate voter) {
		return this.next.stream().filter((one) -> !one.equals(voter)).toList();
	}

	private void become(List<Candidate> voters) {
		this.next.clear();
		this.next.addAll(voters);
		this.others.removeAll(voters);
	}

	/**
	 * The voters that stop take the majority with them, unless the others can decide. So
	 * votes of nodes that are away are given up then, and after that a node gets one that
	 * is still starting. Only one does, as each further one may fail, too.
	 */
	private void keepMajority() {
		for (Candidate voter : List.copyOf(this.next)) {
			if (!canDecide() && voter.state() == State.AWAY && !voter.disk()) {
				this.next.remove(voter);
			}
		}
		if (!canDecide() && this.next.size() < this.wanted) {
			addBest(State.STARTING, this::mayJoin);
		}
	}

	private boolean addBest(State state, Predicate<Candidate> eligible) {
		Optional<Candidate> best = this.others.stream()
			.filter((other) -> other.state() == state && eligible.test(other))
			.max(Comparator.comparing((other) -> with(this.next, other), QUALITY));
		best.ifPresent(this.next::add);
		best.ifPresent(this.others::remove);
		return best.isPresent();
	}

	/**
	 * Exchanges one voter if that makes the set better. A vote moves to a disk only if
	 * all can, as it stays there even if that node was only a trial.
	 */
	private void improve() {
		List<Candidate> ready = this.others.stream().filter((other) -> other.state() == State.READY).toList();
		boolean enoughDisks = disks(this.next) + disks(ready) >= this.wanted;
		List<Candidate> best = List.copyOf(this.next);
		for (Candidate voter : this.next) {
			List<Candidate> rest = without(voter);
			for (Candidate other : ready) {
				if ((enoughDisks || other.disk() == voter.disk()) && QUALITY.compare(with(rest, other), best) > 0) {
					best = with(rest, other);
				}
			}
		}
		become(best);
	}

	private boolean canDecide() {
		return 2 * deciding(this.next) > this.next.size();
	}

	private static long deciding(List<Candidate> voters) {
		return voters.stream().filter(Candidate::decides).count();
	}

	private static List<Candidate> with(List<Candidate> voters, Candidate more) {
		List<Candidate> all = new ArrayList<>(voters);
		all.add(more);
		return all;
	}

	private static long disks(List<Candidate> nodes) {
		return nodes.stream().filter(Candidate::disk).count();
	}

	/**
	 * One voter should have each of these logs, as voters only fetch one from another.
	 */
	private static Set<String> stranded(List<Candidate> nodes) {
		return nodes.stream()
			.flatMap((node) -> node.stranded().stream())
			.collect(Collectors.toCollection(TreeSet::new));
	}

	private static long pairsOnOneMachine(List<Candidate> voters) {
		long pairs = 0;
		for (int i = 0; i < voters.size(); i++) {
			String machine = voters.get(i).machine();
			pairs += voters.stream().limit(i).filter((one) -> machine != null && machine.equals(one.machine())).count();
		}
		return pairs;
	}

	private static Set<NodeId> nodes(List<Candidate> voters) {
		return voters.stream().map(Candidate::node).collect(Collectors.toCollection(TreeSet::new));
	}

}
