package io.omnipaxos.simulation.internal.life;

import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import org.jspecify.annotations.Nullable;

/**
 * The application on each node of a simulated cluster.
 *
 * @param state creates the description of the replicated state, for each process
 * @param commands returns the commands of clients
 * @param rule invariant of the state
 * @param locking whether clients also use the cluster's locks
 * @param publishing how the application handles events of the state, or {@code null}
 * @param service creates what else it runs for each life, which needs locks; or
 * {@code null}
 * @param <S> type of the state
 */
public record Application<S>(Supplier<StateType<S>> state, Function<RandomGenerator, Command<S, ?>> commands,
		Predicate<S> rule, boolean locking, @Nullable Publishing<S, ?> publishing,
		@Nullable Supplier<? extends Service> service) {

	public Application(Supplier<StateType<S>> state, Function<RandomGenerator, Command<S, ?>> commands,
			Predicate<S> rule) {
		this(state, commands, rule, false, null, null);
	}

}
