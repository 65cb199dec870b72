package io.omnipaxos.node.state;

import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * The place after one event of one history. It does not depend on the entries of the log,
 * because a state keeps its events longer. Applications store its text, so every later
 * release has to read it.
 *
 * @param index index of the event's command
 * @param number number of the event in that command
 * @param stamp identifies the command across all logs, as in {@link Published}
 */
record EventPosition(long index, int number, long stamp) {

	/** It is before all events. */
	static final EventPosition START = new EventPosition(-1, 0, 0);

	static final Comparator<EventPosition> ORDER = Comparator.comparingLong(EventPosition::index)
		.thenComparingInt(EventPosition::number);

	private static final Pattern TEXT = Pattern.compile("e(\\d{1,18})-(\\d{1,9})-([0-9a-f]{1,16})");

	static EventPosition after(Published event) {
		return new EventPosition(event.index(), event.number(), event.stamp());
	}

	/** Returns the place after all events of the commands before an index. */
	static EventPosition before(long index) {
		return (index > 0) ? new EventPosition(index - 1, Events.MAX, 0) : START;
	}

	static EventPosition parse(@Nullable String text) {
		if (text == null || text.isBlank()) {
			return START;
		}
		Matcher parts = TEXT.matcher(text.strip());
		if (!parts.matches()) {
			throw new IllegalArgumentException(("'%s' is no position of an event. Pass the text that a watcher has"
					+ " received with its last event, or an empty text for the first event")
				.formatted(ForeignText.of(text)));
		}
		return new EventPosition(Long.parseLong(parts.group(1)), Integer.parseInt(parts.group(2)),
				Long.parseUnsignedLong(parts.group(3), 16));
	}

	boolean isAfter(EventPosition other) {
		return ORDER.compare(this, other) > 0;
	}

	@Override
	public String toString() {
		return equals(START) ? "" : "e" + this.index + "-" + this.number + "-" + Long.toHexString(this.stamp);
	}

}
