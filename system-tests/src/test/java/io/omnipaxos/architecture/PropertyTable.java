package io.omnipaxos.architecture;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The configuration properties, as found by Spring Boot's annotation processor. */
record PropertyTable(List<Property> properties) {

	/**
	 * A configuration property.
	 *
	 * @param name full name
	 * @param defaultValue default, if it has one
	 * @param description description
	 */
	record Property(String name, @Nullable String defaultValue, String description) {

		private String row() {
			String value = (this.defaultValue != null) ? "`" + this.defaultValue + "`" : "";
			return "| `%s` | %s | %s |".formatted(this.name, value, this.description);
		}

	}

	/** Reads the metadata in the starter. */
	static PropertyTable read() {
		Path metadata = Project.root()
			.resolve("omnipaxos-spring-boot-autoconfigure/target/classes/META-INF/spring-configuration-metadata.json");
		try (InputStream json = Files.newInputStream(metadata)) {
			return new PropertyTable(new JsonMapper().readTree(json)
				.get("properties")
				.valueStream()
				.map(PropertyTable::property)
				.sorted(Comparator.comparing(Property::name))
				.toList());
		}
		catch (IOException ex) {
			throw new IllegalStateException("Not compiled: run 'mvn verify' at the top", ex);
		}
	}

	private static Property property(JsonNode property) {
		JsonNode value = property.get("defaultValue");
		return new Property(property.get("name").stringValue(), (value == null) ? null : value.isArray()
				? value.valueStream().map(JsonNode::asString).collect(Collectors.joining(", ")) : value.asString(),
				property.path("description").asString(""));
	}

	/**
	 * Returns a table for each group as Markdown, without the properties that Spring Boot
	 * has for every endpoint and health indicator.
	 */
	String markdown() {
		Map<Group, String> rows = this.properties.stream()
			.filter((property) -> property.name().startsWith("omnipaxos."))
			.collect(Collectors.groupingBy(Group::of, TreeMap::new,
					Collectors.mapping(Property::row, Collectors.joining("\n"))));
		return rows.entrySet()
			.stream()
			.map((group) -> "\n### %s\n\n| property | default | what it is |\n|---|---|---|\n%s\n"
				.formatted(group.getKey().title, group.getValue()))
			.collect(Collectors.joining());
	}

	/** A property is in the first group that matches the beginning of its name. */
	private enum Group {

		DISCOVERY("Cluster name, discovery and format",
				"cluster\\.(name|discovery|founders|voters|replace-after|machine|format-level)"),

		STATIC("Fixed node IDs", "cluster|server|peer|config-file"),

		STORAGE("Storage", "storage|backup|state|projections|listeners|retain"),

		SECURITY("Security and console", "transport\\.(secret|second-secret|ssl|max-clock-skew)|console"),

		STARTERS("Caches, messages, rate limits and sessions", "cache|messaging|bucket4j|session"),

		CONNECTIONS("Connections", "transport"),

		TUNING("Requests, limits and timeouts", "");

		private final String title;

		private final Pattern names;

		Group(String title, String names) {
			this.title = title;
			this.names = Pattern.compile("omnipaxos\\.(" + names + ")");
		}

		static Group of(Property property) {
			return Stream.of(values())
				.filter((group) -> group.names.matcher(property.name()).lookingAt())
				.findFirst()
				.orElseThrow();
		}

	}

}
