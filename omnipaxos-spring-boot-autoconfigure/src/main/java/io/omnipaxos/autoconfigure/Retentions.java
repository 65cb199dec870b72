package io.omnipaxos.autoconfigure;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.omnipaxos.node.OmniPaxosNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;

/**
 * The retentions of plain logs that {@code omnipaxos.retain} sets.
 *
 * @param retain numbers of entries, by the names of the logs as the properties spell them
 */
record Retentions(Map<String, Long> retain) {

	private static final Logger logger = LoggerFactory.getLogger(Retentions.class);

	private static final String PREFIX = "omnipaxos.retain.";

	/**
	 * Gives the logs of a builder their retentions. The properties override the declared
	 * ones.
	 */
	void applyTo(OmniPaxosNode.Builder builder, NodeLogs logs, Map<String, Long> declared, Environment environment) {
		Map<String, Long> set = byLog(logs, environment);
		declared.forEach((log, entries) -> {
			if (entries != 0 && !set.containsKey(log)) {
				builder.retain(log, entries);
			}
		});
		set.forEach((log, entries) -> {
			try {
				if (entries != 0) {
					builder.retain(log, entries);
				}
			}
			catch (IllegalArgumentException ex) {
				throw new InvalidConfigurationPropertyValueException(PREFIX + log, entries, ex.getMessage(), ex);
			}
		});
	}

	/** Returns the retentions by the exact names of their logs. */
	Map<String, Long> byLog(NodeLogs logs, Environment environment) {
		Map<String, Map<String, Long>> spellings = new HashMap<>();
		this.retain.forEach(
				(key, bound) -> spellings.computeIfAbsent(logs.nameOf(PREFIX, key, bound), (log) -> new TreeMap<>())
					.put(PREFIX + key, asWritten(PREFIX + key, bound, environment)));
		Map<String, Long> retentions = new HashMap<>();
		spellings.forEach((log, values) -> retentions.put(log, keepingMost(log, values)));
		return retentions;
	}

	/**
	 * If one source has both {@code keyValue} and {@code key-value}, Spring Boot binds
	 * one of their values to both keys.
	 */
	private static long asWritten(String property, long bound, Environment environment) {
		for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
			if (source.getConfigurationProperty(ConfigurationPropertyName.adapt(property, '.')) != null
					&& source.getUnderlyingSource() instanceof PropertySource<?> written) {
				String value = environment.resolvePlaceholders(String.valueOf(written.getProperty(property))).strip();
				return value.matches("\\d{1,18}") ? Long.parseLong(value) : bound;
			}
		}
		return bound;
	}

	private static long keepingMost(String log, Map<String, Long> spellings) {
		Set<Long> values = Set.copyOf(spellings.values());
		long most = values.contains(0L) ? 0 : Collections.max(values);
		if (values.size() > 1) {
			logger.warn("Log {} has different retentions under several spellings of its name: {}. The value {} applies,"
					+ " because it keeps the most entries. Remove the other properties or environment variables", log,
					spellings, most);
		}
		return most;
	}

}
