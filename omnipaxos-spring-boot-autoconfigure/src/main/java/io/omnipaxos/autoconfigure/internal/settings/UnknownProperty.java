package io.omnipaxos.autoconfigure.internal.settings;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName.Form;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.omnipaxos.autoconfigure.internal.ClusterMode;

/**
 * A key that is no property of this library, although it is below {@code omnipaxos}, or
 * only differs from a property by a typing error in that prefix, or by its indentation.
 *
 * @param key the key as it was written
 * @param nearest the most similar property
 * @param misspelt whether the key is so similar that it was probably meant as that
 */
public record UnknownProperty(String key, String nearest, boolean misspelt) {

	private static final Logger logger = LoggerFactory.getLogger(UnknownProperty.class);

	private static final String PREFIX = "omnipaxos";

	/** The second is the result of one indentation too many in YAML. */
	private static final List<ConfigurationPropertyName> PREFIXES = List.of(ConfigurationPropertyName.of(PREFIX),
			ConfigurationPropertyName.of("spring." + PREFIX));

	private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

	private static final Pattern MODE = Pattern.compile("database|dns:.+");

	/** Most letters that a typing error changes. */
	private static final int TYPO = 2;

	/** Returns the unknown keys of all sources, in the order of their precedence. */
	public static List<UnknownProperty> in(ConfigurableEnvironment environment) {
		List<Setting> settings = environment.getPropertySources().stream().flatMap(Setting::in).toList();
		List<Setting> own = settings.stream()
			.filter((setting) -> setting.hasPrefix() || setting.resemblesPrefix() || setting.isIndented()
					|| setting.namesMode())
			.toList();
		if (own.isEmpty()) {
			return List.of();
		}
		KnownProperties known = KnownProperties.read();
		KnownProperties variables = known.withoutHyphens();
		List<Setting> unknown = own.stream()
			.filter((setting) -> !known.contains(setting.name()) && !setting.value().isEmpty())
			.filter((setting) -> !setting.variable() || !(variables.contains(setting.name())
					|| ServiceVariables.include(setting.key(), setting.value())))
			.toList();
		// Reading all values may decrypt or fetch secrets.
		if (unknown.isEmpty()) {
			return List.of();
		}
		Set<ConfigurationPropertyName> referenced = settings.stream()
			.flatMap((setting) -> PLACEHOLDER.matcher(setting.value()).results())
			.flatMap((found) -> Stream.of(nameOf(found.group(1), false), nameOf(found.group(1), true)))
			.collect(Collectors.toSet());
		return unknown.stream()
			.filter((setting) -> !referenced.contains(setting.name()))
			.flatMap((setting) -> nearest(setting, known).stream())
			.distinct()
			.toList();
	}

	private static ConfigurationPropertyName nameOf(String key, boolean variable) {
		return variable ? ConfigurationPropertyName.adapt(key.replace('.', '_').replace('-', '_'), '_')
				: ConfigurationPropertyName.adapt(key, '.');
	}

	private static Optional<UnknownProperty> nearest(Setting setting, KnownProperties known) {
		if (setting.namesMode()) {
			return Optional.of(new UnknownProperty(setting.key(), ClusterMode.DISCOVERY, setting.hasPrefix()));
		}
		List<String> typed = elementsOf(setting.name());
		// OMNIPAXOS_UI_CONFIG_FILE may also stand for 'omnipaxos-ui.config-file'.
		boolean surelyOurs = setting.hasPrefix() && !setting.variable();
		return known.all()
			.filter((name) -> setting.hasPrefix() || hasTheWords(setting.name(), name)
					|| endsWith(typed, elementsOf(name)))
			.min(Comparator.comparingInt((ConfigurationPropertyName name) -> distance(typed, elementsOf(name)))
				.thenComparingInt((name) -> edits(lettersOf(setting.name()), lettersOf(name))))
			.map((name) -> new UnknownProperty(setting.key(), adviceFor(setting.name(), name),
					surelyOurs ? distance(typed, elementsOf(name)) <= TYPO
							: hasTheWords(setting.name(), name) || isMisplaced(setting.name(), name, known)));
	}

	/**
	 * The retentions of workflows and states delete other data than that of a log, so
	 * they are only suggested for a key that names them.
	 */
	private static String adviceFor(ConfigurationPropertyName key, ConfigurationPropertyName nearest) {
		String typed = lettersOf(key);
		boolean ofLog = nearest.getLastElement(Form.UNIFORM).equals("retention")
				&& edits(typed, lettersOf(nearest)) > TYPO && !typed.matches(".*(work|job|state).*ret.*");
		return ofLog ? PREFIX + ".retain" : nearest.toString();
	}

	private static boolean endsWith(List<String> typed, List<String> known) {
		return typed.size() > known.size() && typed.subList(typed.size() - known.size(), typed.size()).equals(known);
	}

	/** Returns whether a key is in one of our groups, and has a property's last word. */
	private static boolean isMisplaced(ConfigurationPropertyName key, ConfigurationPropertyName property,
			KnownProperties known) {
		return elementsOf(key).contains(property.getLastElement(Form.UNIFORM))
				&& known.all().anyMatch(key.chop(2)::isAncestorOf);
	}

	/**
	 * Returns whether a key has the words of a property, with or without those of its
	 * group. A key with any other word may belong to another program.
	 */
	private static boolean hasTheWords(ConfigurationPropertyName key, ConfigurationPropertyName property) {
		List<String> typed = IntStream.range(0, key.getNumberOfElements())
			.mapToObj((index) -> key.getElement(index, Form.DASHED))
			.dropWhile("spring"::equals)
			.toList();
		String name = property.toString();
		return Stream.of(name, name.replace('-', '.'), PREFIX + name.substring(name.lastIndexOf('.')))
			.map((form) -> List.of(form.split("\\.")))
			.anyMatch((words) -> String.join("", typed).equals(String.join("", words))
					|| (typed.size() == words.size() && IntStream.range(0, words.size())
						.allMatch((index) -> resembles(typed.get(index), words.get(index)))));
	}

	/**
	 * A digit is no typing error, nor is a letter that changes a word as short as 'pid'.
	 */
	private static boolean resembles(String typed, String word) {
		return typed.equals(word) || (typed.matches("\\D+") && edits(typed, word) <= word.length() / 5);
	}

	private static String lettersOf(ConfigurationPropertyName name) {
		return String.join("", elementsOf(name));
	}

	private static List<String> elementsOf(ConfigurationPropertyName name) {
		return IntStream.range(0, name.getNumberOfElements())
			.mapToObj((index) -> name.getElement(index, Form.UNIFORM))
			.toList();
	}

	/** A key that is nested too deeply or in the wrong place is as near as a typo. */
	private static int distance(List<String> typed, List<String> known) {
		if (Collections.indexOfSubList(typed, known) >= 0) {
			return 0;
		}
		String last = known.get(known.size() - 1);
		boolean misplaced = typed.stream().anyMatch((element) -> resembles(element, last));
		return Math.min(edits(String.join("", typed), String.join("", known)), misplaced ? TYPO : Integer.MAX_VALUE);
	}

	/**
	 * Returns the Levenshtein distance, in which swapped neighbours count as one edit.
	 */
	private static int edits(String from, String to) {
		int[] previous = IntStream.rangeClosed(0, to.length()).toArray();
		int[] earlier = previous;
		for (int row = 0; row < from.length(); row++) {
			int[] current = new int[previous.length];
			current[0] = row + 1;
			for (int column = 0; column < to.length(); column++) {
				int replaced = previous[column] + ((from.charAt(row) == to.charAt(column)) ? 0 : 1);
				if (row > 0 && column > 0 && from.charAt(row) == to.charAt(column - 1)
						&& from.charAt(row - 1) == to.charAt(column)) {
					replaced = Math.min(replaced, earlier[column - 1] + 1);
				}
				current[column + 1] = Math.min(replaced, Math.min(previous[column + 1], current[column]) + 1);
			}
			earlier = previous;
			previous = current;
		}
		return previous[to.length()];
	}

	/**
	 * One entry of a source.
	 *
	 * @param key key as it was written
	 * @param name key as Spring Boot reads it
	 * @param source its source
	 * @param variable whether it is an environment variable
	 */
	private record Setting(String key, ConfigurationPropertyName name, PropertySource<?> source, boolean variable) {

		static Stream<Setting> in(PropertySource<?> source) {
			if (!(source instanceof EnumerablePropertySource<?> listed)) {
				return Stream.empty();
			}
			boolean variable = source instanceof SystemEnvironmentPropertySource;
			return Stream.of(listed.getPropertyNames())
				.map((key) -> new Setting(key, nameOf(key, variable && !key.contains(".")), source, variable));
		}

		boolean hasPrefix() {
			return PREFIXES.stream().anyMatch((prefix) -> prefix.isAncestorOf(this.name));
		}

		/** A variable has no indentation, but may have the application's prefix. */
		boolean isIndented() {
			return !this.variable && elementsOf(this.name).indexOf(PREFIX) > 0;
		}

		/** Its value shows what {@code omnipaxos.cluster.mode} was meant as. */
		boolean namesMode() {
			return (hasPrefix() || ClusterMode.DISCOVERY.equals(PREFIX + "." + this.key))
					&& MODE.matcher(value()).matches();
		}

		boolean resemblesPrefix() {
			String letters = lettersOf(this.name);
			return letters.length() > PREFIX.length() && edits(letters.substring(0, PREFIX.length()), PREFIX) <= TYPO;
		}

		/**
		 * Returns the value with its placeholders, which may be a secret. The application
		 * may not need it, so one that can't be read is empty.
		 */
		String value() {
			try {
				return Objects.toString(this.source.getProperty(this.key), "");
			}
			catch (RuntimeException ex) {
				logger.debug("Can't read the value of '{}'", this.key, ex);
				return "";
			}
		}

	}

}
