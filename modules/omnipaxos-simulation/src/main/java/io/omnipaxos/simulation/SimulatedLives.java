package io.omnipaxos.simulation;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.simulation.internal.life.Application;
import io.omnipaxos.simulation.internal.life.Explanation;

/**
 * Tests an application's replicated state on complete simulated clusters with faults.
 * Nodes are killed, paused and replaced, links are cut, disks fill up and fail, and
 * clocks are wrong. A simulated minute takes less than a second.
 * <p>
 * The simulation of a cluster is called a life. It is defined by a seed, so that a
 * failure can be repeated. Clients submit commands with request ids, and repeat them.
 * Each life checks that
 * <ul>
 * <li>a repeated command always gets the same answer,
 * <li>all nodes have the same state,
 * <li>the invariants of the application hold, and
 * <li>the cluster recovers automatically after the last fault.
 * </ul>
 * Requires JDK 25 or later. The clock, random numbers and threads of the state and its
 * commands are simulated. A process can only simulate one life at a time.
 *
 * @param <S> type of the state
 */
public final class SimulatedLives<S> {

	private final Application<S> application;

	private SimulatedLives(Application<S> application) {
		this.application = application;
	}

	/**
	 * Describes an application.
	 * @param state creates the description of the state, for each node that starts
	 * @param commands returns the next command of a client, using only the given random
	 * numbers
	 * @param <S> type of the state
	 */
	public static <S> SimulatedLives<S> of(Supplier<StateType<S>> state,
			Function<RandomGenerator, Command<S, ?>> commands) {
		return new SimulatedLives<>(new Application<>(state, commands, (any) -> true));
	}

	/** Adds an invariant that the state must fulfil on every node. */
	public SimulatedLives<S> keeping(Predicate<? super S> rule) {
		return new SimulatedLives<>(new Application<>(this.application.state(), this.application.commands(),
				this.application.rule().and(rule)));
	}

	/**
	 * Simulates the life of a seed.
	 * @throws AssertionError if anything fails, with the last hundred events, and a
	 * shorter life that also fails
	 * @throws IllegalStateException if this JDK does not support simulations
	 */
	public void live(long seed) {
		Explanation.check(this.application, seed);
	}

	/**
	 * Repeats a life that was stored as text. It consists of the lines at the start of a
	 * failure message, from the one with the seed on; lines that begin with {@code #} are
	 * comments. Unlike a seed, this text means the same life in later releases, too.
	 * @throws AssertionError see {@link #live(long)}
	 * @throws IllegalArgumentException if the text is not a life
	 */
	public void live(String events) {
		Explanation.check(this.application, events);
	}

	/**
	 * Simulates one life after the other.
	 * @param firstSeed seed of the first life; the others use the following numbers
	 * @param time duration in real time, which the last life may exceed
	 * @return number of lives, at least one
	 * @throws AssertionError see {@link #live(long)}, for the first life that fails
	 */
	public long live(long firstSeed, Duration time) {
		long end = System.nanoTime() + time.toNanos();
		long seed = firstSeed;
		do {
			live(seed++);
		}
		while (System.nanoTime() - end < 0);
		return seed - firstSeed;
	}

}
