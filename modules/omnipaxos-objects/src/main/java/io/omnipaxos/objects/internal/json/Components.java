package io.omnipaxos.objects.internal.json;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;

/**
 * The JSON names of a type's components.
 *
 * @param names for each component that is written, all names by which it is read; the key
 * is the name with which it is written
 * @param others names that may be present and are ignored, such as computed values
 */
record Components(Map<String, Set<String>> names, Set<String> others) {

	static Components of(DeserializationConfig config, BeanDescription description) {
		Set<String> written = written(config, description).map(BeanPropertyDefinition::getName)
			.collect(Collectors.toSet());
		Map<String, Set<String>> names = new LinkedHashMap<>();
		for (BeanPropertyDefinition component : description.findProperties()) {
			if (written.remove(component.getName())) {
				names.put(component.getName(), namesOf(component));
			}
		}
		Set<String> others = new HashSet<>(written);
		others.addAll(description.getIgnoredPropertyNames());
		JsonIgnoreProperties.Value ignorals = config.getDefaultPropertyIgnorals(description.getBeanClass(),
				description.getClassInfo());
		if (ignorals != null) {
			others.addAll(ignorals.findIgnoredForDeserialization());
		}
		return new Components(names, others);
	}

	/** Returns the components that are written for a type, except for unwrapped ones. */
	static Stream<BeanPropertyDefinition> written(DeserializationConfig config, BeanDescription description) {
		return config.classIntrospectorInstance()
			.introspectForSerialization(description.getType(), description.getClassInfo())
			.findProperties()
			.stream()
			.filter((component) -> !isUnwrapped(config, component));
	}

	private static boolean isUnwrapped(DeserializationConfig config, BeanPropertyDefinition component) {
		AnnotatedMember accessor = component.getAccessor();
		return accessor != null
				&& config.getAnnotationIntrospector().findUnwrappingNameTransformer(config, accessor) != null;
	}

	private static Set<String> namesOf(BeanPropertyDefinition component) {
		return Stream
			.concat(Stream.of(component.getName()), component.findAliases().stream().map(PropertyName::getSimpleName))
			.collect(Collectors.toSet());
	}

}
