package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An event of a simulation, such as a fault.
 *
 * @param act number of the act that it belongs to, starting at 1
 * @param at time since the start of the act
 * @param deed kind of event
 * @param node index of the affected member
 * @param lasting duration
 */
record Event(int act, Duration at, Deed deed, int node, Duration lasting) {

	private static final Pattern LINE = Pattern
		.compile("act (\\d+), ([\\d.]+) s: ([a-z ]+), member (\\d+), for ([\\d.]+) s");

	/** Parses the result of {@link #toString}. */
	static Event parse(String line) {
		Matcher found = LINE.matcher(line.strip());
		if (!found.matches()) {
			throw new IllegalArgumentException("This is no event of a life: " + line);
		}
		return new Event(Integer.parseInt(found.group(1)), time(found.group(2)),
				Deed.valueOf(found.group(3).toUpperCase(Locale.ROOT).replace(' ', '_')),
				Integer.parseInt(found.group(4)), time(found.group(5)));
	}

	private static Duration time(String seconds) {
		return Duration.ofMillis(Math.round(Double.parseDouble(seconds) * 1000));
	}

	@Override
	public String toString() {
		return "act %s, %s s: %s, member %s, for %s s".formatted(this.act, seconds(this.at), this.deed, this.node,
				seconds(this.lasting));
	}

	private static double seconds(Duration time) {
		return time.toMillis() / 1e3;
	}

}
