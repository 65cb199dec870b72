package io.omnipaxos.autoconfigure.stream;

import java.util.function.Function;
import java.util.function.Predicate;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.state.Replicated;
import org.jspecify.annotations.Nullable;

import org.springframework.http.ResponseEntity;
import org.springframework.util.Assert;

/**
 * The server-sent events of a log or a state, which a controller of Spring MVC or WebFlux
 * returns, also in a {@link ResponseEntity} or a future. Immutable, so one instance can
 * serve all requests.
 * <p>
 * Each entry is an event named {@code change}, whose ID is its position. A client resumes
 * on any node with the header {@code Last-Event-ID}, without a gap or a repetition. For
 * compacted entries, it gets an event {@code snapshot} or {@code gap}. A {@code String}
 * is sent as it is, and other values as JSON, with the application's mapper and the
 * {@code @JsonView} of the controller's method.
 * <p>
 * The answer is 400 for a text that is no position, 410 for a position of another
 * history, and 503 if the node has too many clients. A stream ends when its node stops or
 * loses the majority, and when its client does not read.
 * <p>
 * The functions of a stream run on the threads of watches, outside of any request, so
 * they have to capture the user. Their results may only depend on their arguments and on
 * what they have captured. An exception is logged, and ends the stream. Clients share the
 * work if all their functions are {@linkplain Object#equals equal}, and share nothing
 * otherwise.
 *
 * @param <T> type of the values
 * @since 0.1.0
 */
public final class ChangeStream<T> {

	private final View view;

	/** It is {@code null} for the end of the log at the time of the request. */
	private final @Nullable String start;

	private ChangeStream(View view, @Nullable String start) {
		this.view = view;
		this.start = start;
	}

	/** Returns the entries of a log, from its start. */
	public static <T> ChangeStream<T> of(ReplicatedLog<T> log) {
		return new ChangeStream<>(new View(new ChangeSource.Entries(log)), "");
	}

	/**
	 * Returns the events of a state, from the first one. A state sends no snapshot, so a
	 * client gets {@code gap} for events that were dropped.
	 * @param type class or common supertype of the events
	 * @throws IllegalArgumentException if the state has no such events
	 */
	public static <E> ChangeStream<E> of(Replicated<?> state, Class<E> type) {
		Assert.isTrue(state.events().stream().anyMatch(type::isAssignableFrom),
				() -> "The state has no event of type %s. Name its class in 'events' of @ReplicatedState"
					.formatted(type.getName()));
		return new ChangeStream<>(new View(new ChangeSource.Events(state, type)), "");
	}

	/**
	 * Only sends the values that pass a test. <b>A snapshot becomes a {@code gap},</b>
	 * unless a later {@link #mapSnapshot} says what the client may see of it.
	 */
	public ChangeStream<T> filter(Predicate<? super T> visible) {
		return new ChangeStream<>(this.view.filter(visible), this.start);
	}

	/**
	 * Sends the results of a function instead of the values, and nothing for a result of
	 * {@code null}. <b>A snapshot becomes a {@code gap},</b> unless a later
	 * {@link #mapSnapshot} says what the client may see of it.
	 */
	public <R> ChangeStream<R> map(Function<? super T, ? extends @Nullable R> shown) {
		return new ChangeStream<>(this.view.map(shown), this.start);
	}

	/**
	 * Sends the result of a function instead of the snapshot, or {@code gap} for a result
	 * of {@code null}. The function gets its own copy, which it may change.
	 * @param type class of the snapshots that the log's snapshotter creates, or of the
	 * results of an earlier call
	 */
	public <S> ChangeStream<T> mapSnapshot(Class<S> type, Function<? super S, ? extends @Nullable Object> shown) {
		return new ChangeStream<>(this.view.mapSnapshot(type, shown), this.start);
	}

	/**
	 * Lets a client without {@code Last-Event-ID} begin at a position, such as one from a
	 * parameter of the request.
	 * @param position ID of an event. If it is {@code null} or empty, the start stays as
	 * it is
	 */
	public ChangeStream<T> from(@Nullable String position) {
		return (position == null || position.isBlank()) ? this : new ChangeStream<>(this.view, position.strip());
	}

	/**
	 * Lets a client without {@code Last-Event-ID} begin after the writes that were
	 * confirmed before its request, unless {@link #from} has a position.
	 */
	public ChangeStream<T> fromNow() {
		return "".equals(this.start) ? new ChangeStream<>(this.view, null) : this;
	}

	ChangeStream<T> inJsonView(Class<?> jsonView) {
		return new ChangeStream<>(this.view.inJsonView(jsonView), this.start);
	}

	View view() {
		return this.view;
	}

	@Nullable String start() {
		return this.start;
	}

}
