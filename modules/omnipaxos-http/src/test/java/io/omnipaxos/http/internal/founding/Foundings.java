package io.omnipaxos.http.internal.founding;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

import io.omnipaxos.http.internal.founding.Gathering.Step;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import org.jspecify.annotations.Nullable;

/**
 * A world in which instances with logs in memory start, meet and are killed by chance.
 * Only some of them reach each other at a time, and greetings get lost.
 */
final class Foundings {

	private static final int VOTERS = 3;

	private final Random random;

	private final int founders;

	private final int mostAtOnce;

	private final List<Instance> running = new ArrayList<>();

	private long now;

	private long pids;

	Foundings(long seed, int founders, int mostAtOnce) {
		this.random = new Random(seed);
		this.founders = founders;
		this.mostAtOnce = mostAtOnce;
	}

	/** Returns how many clusters could answer at the same time. */
	int live(int meetings) {
		int most = 0;
		for (int meeting = 0; meeting < meetings; meeting++) {
			if (this.random.nextInt(3) == 0 && !this.running.isEmpty()) {
				this.running.remove(this.random.nextInt(this.running.size()));
			}
			while (this.running.size() < this.mostAtOnce) {
				this.running.add(new Instance(new Seeker(++this.pids, this.founders).located()));
			}
			meet();
			this.now += this.random.nextBoolean() ? 100 : 2 * Gathering.LAPSE;
			most = Math.max(most, answering());
		}
		return most;
	}

	/** Some instances greet each other for a while. */
	private void meet() {
		Collections.shuffle(this.running, this.random);
		List<Instance> some = this.running.subList(0, 1 + this.random.nextInt(this.running.size()));
		for (int greeting = this.random.nextInt(60); greeting > 0; greeting--) {
			Instance one = some.get(this.random.nextInt(some.size()));
			Instance other = some.get(this.random.nextInt(some.size()));
			if (one != other) {
				one.gathering.receive(other.greeting(), this.now);
			}
			one.step();
			this.now += 10;
		}
	}

	private int answering() {
		Map<Set<Ticket>, Integer> started = new HashMap<>();
		this.running.stream().filter(Instance::votes).forEach((one) -> started.merge(one.founded(), 1, Integer::sum));
		return (int) started.values().stream().filter((count) -> 2 * count > VOTERS).count();
	}

	private final class Instance {

		private final Seeker gathering;

		private @Nullable Set<Ticket> founded;

		private boolean joined;

		private Instance(Seeker gathering) {
			this.gathering = gathering;
		}

		private long pid() {
			return this.gathering.greeting(null).ticket().pid();
		}

		private Greeting greeting() {
			Set<Ticket> set = this.founded;
			return this.gathering.greeting((set != null || this.joined)
					? new Member(Map.of(), 1, Map.of(), set != null, true, "", 1, false, null) : null);
		}

		private void step() {
			if (this.founded != null || this.joined) {
				return;
			}
			Step next = this.gathering.step(Foundings.this.now);
			if (next instanceof Step.Found found) {
				this.founded = found.founders();
			}
			this.joined = next instanceof Step.Join;
		}

		private Set<Ticket> founded() {
			return (this.founded != null) ? this.founded : Set.of();
		}

		private boolean votes() {
			return founded().stream()
				.map(Ticket::pid)
				.sorted()
				.limit(VOTERS)
				.collect(Collectors.toSet())
				.contains(pid());
		}

	}

}
