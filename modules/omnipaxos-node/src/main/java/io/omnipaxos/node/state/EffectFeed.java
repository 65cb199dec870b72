package io.omnipaxos.node.state;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

import io.omnipaxos.node.internal.follow.StateFollower;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the open events of a state to an effect, in order, and appends the result of
 * each to the log.
 *
 * @param <S> type of the state
 * @param <E> type of the events
 */
final class EffectFeed<S, E> implements StateFollower<byte[]> {

	private static final Logger logger = LoggerFactory.getLogger(EffectFeed.class);

	private final LiveEffects<S> effects;

	private final EventTypes types;

	private final String name;

	private final Class<E> wanted;

	private final Set<String> wantedTypes;

	private final EventEffect<S, E> effect;

	/**
	 * Whether the subscription was closed, which ends the effect even if events are open.
	 */
	private volatile BooleanSupplier closed = () -> false;

	/**
	 * Index of the first command whose events may still have to be processed, zero at
	 * first.
	 */
	private long next;

	/**
	 * Index that the state had when the open events were listed. A state that is rebuilt
	 * meanwhile has to reach it again, before it knows which of them are closed.
	 */
	private volatile long listed;

	/** Number of failed attempts for each event. */
	private final Map<Scheduled.Id, Integer> failures = new ConcurrentHashMap<>();

	private final int maxAttempts;

	/** Attempts for the last failed event, for the thread of the subscription. */
	private int attempts;

	/**
	 * Results that are not in the log yet. The effect is not called again for their
	 * events.
	 */
	private final Map<Scheduled.Id, Outcome<S>> outcomes = new ConcurrentHashMap<>();

	/**
	 * Creates the feed of an effect.
	 * @param maxAttempts maximum number of attempts for an event, or zero for no limit
	 */
	EffectFeed(LiveEffects<S> effects, String name, Class<E> wanted, EventEffect<S, E> effect, int maxAttempts) {
		this.effects = effects;
		this.types = effects.types().events();
		this.name = name;
		this.wanted = wanted;
		this.wantedTypes = this.types.namesOf(wanted);
		this.effect = effect;
		this.maxAttempts = maxAttempts;
	}

	void until(BooleanSupplier end) {
		this.closed = end;
	}

	/** A missing connection or quorum does not count as an attempt. */
	@Override
	public int attempts(int before) {
		return this.attempts;
	}

	/**
	 * Another node may have processed the open events, and an operator may have paused
	 * the effect there. From now on, only this node closes events, so it asks no other
	 * one.
	 */
	private long begin() {
		return Queries.answer(this.effects.state().now((machine) -> {
			if (machine.open().isPaused(this.name)) {
				this.effects.log().followers().pause(this.name, true);
			}
			tellOfOthers(machine.open().typesOf(this.name));
			return machine.next();
		}));
	}

	/** Another release has needed them, and may need them again. */
	private void tellOfOthers(Set<String> needed) {
		List<String> others = needed.stream().filter((type) -> !this.wantedTypes.contains(type)).toList();
		if (!others.isEmpty()) {
			logger.warn("The effect {} does not accept the events {} on this node, and they stay open until a node"
					+ " accepts them. If no release needs them any more, accept them in the method,"
					+ " and ignore them", LogLines.escape(this.name), others);
		}
	}

	@Override
	public void takeUntil(long index) {
		this.attempts = 0;
		long end = (this.next > 0) ? index : begin();
		if (this.next < end) {
			Open open = this.effects.state().look(end, this::open);
			this.listed = open.end();
			deal(new ConcurrentLinkedQueue<>(open.events()));
			this.next = open.end();
		}
	}

	/**
	 * Also returns the events after the current entry: an event that always fails blocks
	 * that entry, but must not block later events.
	 */
	private Open open(StateMachine<S> machine) {
		return new Open(machine.open()
			.of(this.name, machine.next())
			.filter((event) -> this.wantedTypes.contains(event.type()))
			.toList(), machine.next());
	}

	/** Processes events on several threads, including this one. */
	private void deal(Queue<Published> events) {
		Queue<Failure> thrown = new ConcurrentLinkedQueue<>();
		List<CompletableFuture<Void>> others = new ArrayList<>();
		for (int i = 1; i < Math.min(events.size(), this.effect.atOnce()); i++) {
			others.add(CompletableFuture.runAsync(() -> dealUntilFailure(events, thrown),
					(task) -> DaemonThread.of(task, "omnipaxos-effect-" + this.name).start()));
		}
		dealUntilFailure(events, thrown);
		others.forEach(CompletableFuture::join);
		thrown.stream().max(Comparator.comparingInt(Failure::attempts)).ifPresent((failure) -> {
			this.attempts = failure.attempts();
			// An error would end the subscription, and no node would call the effect.
			throw (failure.cause() instanceof RuntimeException reason) ? reason
					: new CompletionException(failure.cause());
		});
	}

	private void dealUntilFailure(Queue<Published> events, Queue<Failure> thrown) {
		try {
			Published event = events.poll();
			while (event != null) {
				Failure failure = isWaiting(event) ? deal(event) : null;
				if (failure != null) {
					thrown.add(failure);
					return;
				}
				event = events.poll();
			}
		}
		// The subscription has to report errors as well.
		catch (Throwable ex) {
			thrown.add(new Failure(ex, 0));
		}
	}

	/** An operator may have paused the effect, and another node may have processed it. */
	private boolean isWaiting(Published event) {
		return !this.closed.getAsBoolean() && isOpen(event.id())
				&& !this.effects.state().look(this.listed, (machine) -> machine.open().isPaused(this.name));
	}

	private boolean isOpen(Scheduled.Id event) {
		return this.effects.state().look(this.listed, (machine) -> machine.open().isOpen(this.name, event));
	}

	/** Returns the exception of the effect, or {@code null}. */
	private @Nullable Failure deal(Published published) {
		Event<E> event = this.types.read(published, this.wanted);
		CompletableFuture<?> closing;
		try {
			Outcome<S> outcome = this.outcomes.get(published.id());
			if (outcome == null) {
				outcome = new Outcome<>((event != null) ? this.effect.on(event) : null);
				this.outcomes.put(published.id(), outcome);
			}
			closing = close(published.id(), outcome.command());
		}
		// Other languages may throw checked exceptions as well.
		catch (Throwable ex) {
			this.outcomes.remove(published.id());
			Failure failure = failed(published.id(), ex);
			if (event == null || !this.effect.givesUp(event, failure.attempts(), ex)) {
				return failure;
			}
			this.outcomes.put(published.id(), new Outcome<>(null));
			closing = close(published.id(), null);
		}
		awaitClosed(published.id(), closing);
		this.failures.remove(published.id());
		this.outcomes.remove(published.id());
		return null;
	}

	/**
	 * After the last attempt, an operator resumes the effect, which resets the number of
	 * attempts.
	 */
	private Failure failed(Scheduled.Id event, Throwable cause) {
		int count = this.failures.merge(event, 1, Integer::sum);
		if (count == this.maxAttempts) {
			this.failures.remove(event);
		}
		return new Failure(cause, count);
	}

	/**
	 * Throws an exception for a command that no log would accept, for example because it
	 * is too long.
	 */
	private CompletableFuture<?> close(Scheduled.Id event, @Nullable Command<? super S, ?> command) {
		return this.effects.submissions().close(this.name, event, command);
	}

	private void awaitClosed(Scheduled.Id event, CompletableFuture<?> closing) {
		Throwable failure = closing.handle((done, thrown) -> thrown).join();
		// Otherwise, the command has thrown the exception, and the event is closed
		// nevertheless.
		if (failure != null && isOpen(event)) {
			throw (failure instanceof RuntimeException reason) ? reason : new CompletionException(failure);
		}
	}

	/**
	 * The open events.
	 *
	 * @param events the events, in order
	 * @param end index of the first command after them
	 */
	private record Open(List<Published> events, long end) {
	}

	/**
	 * A failure for an event.
	 *
	 * @param cause the exception
	 * @param attempts number of failed attempts of the effect, or zero if something else
	 * has failed
	 */
	private record Failure(Throwable cause, int attempts) {
	}

	/**
	 * The result for an event.
	 *
	 * @param command command with the result, or {@code null}
	 * @param <S> type of the state
	 */
	private record Outcome<S>(@Nullable Command<? super S, ?> command) {
	}

}
