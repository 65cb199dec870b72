package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToIntFunction;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventsListener;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateCopy;

/**
 * Handling of the state's events in an application: each server stores them in a table,
 * and an effect answers each with a command.
 *
 * @param type class of the events
 * @param answer returns the command for an event
 * @param published returns all events of a state in their order
 * @param answered returns how many of these commands a state has applied
 * @param <S> type of the state
 * @param <E> type of the events
 */
public record Publishing<S, E>(Class<E> type, Function<E, Command<S, ?>> answer, Function<S, List<E>> published,
		ToIntFunction<S> answered) {

	private static final FollowOptions RETRYING = FollowOptions.DEFAULT.retrying(Duration.ofSeconds(1),
			Duration.ofSeconds(10));

	/**
	 * Starts on a server, before its node. There is no lock, so that several servers
	 * handle the same event.
	 */
	void begin(Replicated<S> state, Table table) {
		state.effects().follow("answer", this.type, (event) -> this.answer.apply(event.value()), RETRYING);
		state.followEvents(this.type, table.next(), new EventsListener<E>() {

			@Override
			public void onEvents(List<Event<E>> events, long next) {
				table.add(events, next);
			}

			@Override
			public long onMissed(long first) {
				StateCopy<S> copy = state.copy().join();
				table.startOver(Publishing.this.published.apply(copy.state()), copy.next());
				return copy.next();
			}

		}, RETRYING.named("table"));
	}

	/** Returns whether a table has every event once, and every event was answered. */
	boolean isDone(S state, Table table) {
		List<E> all = this.published.apply(state);
		return this.answered.applyAsInt(state) == all.size() && table.has(all);
	}

}
