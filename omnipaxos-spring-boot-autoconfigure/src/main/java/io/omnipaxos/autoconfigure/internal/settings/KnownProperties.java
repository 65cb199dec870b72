package io.omnipaxos.autoconfigure.internal.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.io.UrlResource;
import org.springframework.util.ClassUtils;

/**
 * The properties of this library, from the metadata that IDEs also use.
 *
 * @param values properties with a single value
 * @param containers properties that are maps or lists, and so have others below them
 */
record KnownProperties(List<ConfigurationPropertyName> values, List<ConfigurationPropertyName> containers) {

	private static final String METADATA = "META-INF/spring-configuration-metadata.json";

	/**
	 * Reads the file of this module's jar. Native images lack it, and jars that merge
	 * several may have that of another: then no property is known.
	 */
	static KnownProperties read() {
		List<ConfigurationPropertyName> values = new ArrayList<>();
		List<ConfigurationPropertyName> containers = new ArrayList<>();
		types().forEach(
				(name, type) -> (type.contains("<") ? containers : values).add(ConfigurationPropertyName.of(name)));
		return new KnownProperties(values, containers);
	}

	/** Returns the Java type of each property, by its name. */
	static Map<String, String> types() {
		Map<String, String> types = new LinkedHashMap<>();
		if (metadata().get("properties") instanceof List<?> properties) {
			for (Object entry : properties) {
				if (entry instanceof Map<?, ?> property && property.get("name") instanceof String name
						&& name.startsWith("omnipaxos.")) {
					types.put(name, String.valueOf(property.get("type")));
				}
			}
		}
		return types;
	}

	private static Map<String, Object> metadata() {
		ClassLoader loader = KnownProperties.class.getClassLoader();
		String ownClass = ClassUtils.convertClassNameToResourcePath(KnownProperties.class.getName()) + ".class";
		String own = String.valueOf(loader.getResource(ownClass)).replace(ownClass, METADATA);
		try {
			for (URL file : Collections.list(loader.getResources(METADATA))) {
				if (file.toString().equals(own)) {
					return JsonParserFactory.getJsonParser()
						.parseMap(new UrlResource(file).getContentAsString(StandardCharsets.UTF_8));
				}
			}
			return Map.of();
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Can't read " + own, ex);
		}
	}

	Stream<ConfigurationPropertyName> all() {
		return Stream.concat(this.values.stream(), this.containers.stream());
	}

	/** Returns whether a name sets a property, or an element of one. */
	boolean contains(ConfigurationPropertyName name) {
		return all().anyMatch(name::equals) || this.containers.stream().anyMatch((known) -> known.isAncestorOf(name));
	}

	/**
	 * Returns the properties with dots for hyphens. Spring Boot also accepts environment
	 * variables with an underscore for a hyphen, which it lists in this form.
	 */
	KnownProperties withoutHyphens() {
		return new KnownProperties(withoutHyphens(this.values), withoutHyphens(this.containers));
	}

	private static List<ConfigurationPropertyName> withoutHyphens(List<ConfigurationPropertyName> names) {
		return names.stream().map((name) -> ConfigurationPropertyName.of(name.toString().replace('-', '.'))).toList();
	}

}
