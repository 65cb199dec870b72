package io.omnipaxos.autoconfigure;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.SameLogNameException;
import io.omnipaxos.node.EntryType;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * The logs of an application, and their properties.
 *
 * @param types types of the entries, one for each log
 */
record NodeLogs(List<EntryType<?>> types) {

	/** Logs that are added to the node because a bean needs them. */
	private static final List<String> LATER = List.of("omnipaxos.locks", "omnipaxos.metadata", "omnipaxos.work");

	NodeLogs {
		Set<String> names = new LinkedHashSet<>();
		for (EntryType<?> type : types) {
			if (!names.add(type.name())) {
				throw new SameLogNameException(type.name(), List.of());
			}
		}
	}

	/**
	 * Returns the configurations in which logs have started, by the names of the logs.
	 */
	Map<String, Integer> begunIn(Map<String, Integer> properties) {
		Map<String, Integer> values = new HashMap<>();
		properties.forEach((key, value) -> {
			String log = nameOf("omnipaxos.cluster.begun-in.", key, value);
			if (log.equals(key)) {
				values.putIfAbsent(log, value);
			}
			else {
				// An environment variable has precedence.
				values.put(log, value);
			}
		});
		return values;
	}

	/**
	 * Returns the exact name of the log that a key below a prefix stands for.
	 * @throws InvalidConfigurationPropertyValueException if there is no such log
	 */
	String nameOf(String prefix, String key, Object value) {
		List<String> own = this.types.stream().map(EntryType::name).toList();
		List<String> names = Stream.concat(own.stream(), LATER.stream()).toList();
		if (names.contains(key)) {
			return key;
		}
		List<String> alike = names.stream().filter((name) -> plain(name).equals(plain(key))).toList();
		if (alike.size() != 1) {
			throw new InvalidConfigurationPropertyValueException(prefix + key, value,
					"must have the name of a log of this application, one of " + own);
		}
		return alike.get(0);
	}

	/** The form of a name in an environment variable. */
	private static String plain(String name) {
		return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "");
	}

}
