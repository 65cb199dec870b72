package io.omnipaxos.node.state;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * An event and its position. Index, number and key are the same on every node, and each
 * time the event is delivered.
 *
 * @param index index of the command that has {@linkplain Applied#publish published} it
 * @param number number of events that the same command had published before
 * @param value the event itself
 * @param key text of less than 50 characters that no other event of any log or cluster
 * has. Use it as the idempotency key when you call another service. It starts with the
 * index, and is ignored in comparisons
 * @param <E> type of the value
 */
public record Event<E>(long index, int number, E value, String key) {

	/** Creates an event whose key is unique within its log, as for a unit test. */
	public Event(long index, int number, E value) {
		this(index, number, value, index + "-" + number);
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Event<?> event && this.index == event.index && this.number == event.number
				&& Objects.equals(this.value, event.value);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.index, this.number, this.value);
	}

}
