package io.omnipaxos.node.state;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The stamps of events in a snapshot. They precede the events, because releases without
 * stamps have to read the arrays of events, and ignore unknown properties.
 */
final class Stamps {

	static final String PROPERTY = "stamps";

	private Stamps() {
	}

	/** Writes the index of each command whose events have a stamp, and the stamp. */
	static void write(Stream<Published> events, JsonGenerator json) {
		Map<Long, Long> stamps = new TreeMap<>();
		events.filter((event) -> event.stamp() != 0).forEach((event) -> stamps.put(event.index(), event.stamp()));
		if (!stamps.isEmpty()) {
			json.writeName(PROPERTY);
			json.writeStartArray();
			stamps.forEach((index, stamp) -> {
				json.writeNumber(index);
				json.writeNumber(stamp);
			});
			json.writeEndArray();
		}
	}

	/** Returns the stamps by the indexes of the commands. */
	static Map<Long, Long> read(JsonParser json) {
		Map<Long, Long> stamps = new HashMap<>();
		while (json.nextToken() != JsonToken.END_ARRAY) {
			stamps.put(json.getLongValue(), json.nextLongValue(0));
		}
		return stamps;
	}

}
