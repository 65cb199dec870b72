package io.omnipaxos.objects.internal.json;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.util.NameTransformer;

/**
 * The JSON names of a type's components.
 *
 * @param names for each component that is written, all names by which it is read; the key
 * is the name with which it is written
 * @param others all other names that may be present, such as those of computed values
 * @param open whether the type accepts any name
 */
record Components(Map<String, Set<String>> names, Set<String> others, boolean open) {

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
		read(config, description).forEach(others::add);
		JsonIgnoreProperties.Value ignorals = config.getDefaultPropertyIgnorals(description.getBeanClass(),
				description.getClassInfo());
		if (ignorals != null) {
			others.addAll(ignorals.findIgnoredForDeserialization());
		}
		typeId(config, description).ifPresent(others::add);
		return new Components(names, others, hasAnySetter(config, description));
	}

	/** Jackson passes a visible type ID on to the type, like a component. */
	private static Optional<String> typeId(DeserializationConfig config, BeanDescription description) {
		return Optional
			.ofNullable(config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, description.getClassInfo()))
			.map((id) -> (id.getPropertyName() != null) ? id.getPropertyName()
					: id.getIdType().getDefaultPropertyName());
	}

	/**
	 * Returns the names that are read, including those in unwrapped components. Jackson's
	 * deserializers only tell these, and whether they accept any name, since 3.1.
	 */
	private static Stream<String> read(DeserializationConfig config, BeanDescription description) {
		return description.findProperties().stream().flatMap((component) -> {
			NameTransformer unwrapping = unwrapping(config, component.getPrimaryMember());
			if (unwrapping == null) {
				return namesOf(component).stream();
			}
			ClassIntrospector types = config.classIntrospectorInstance();
			JavaType type = component.getPrimaryType();
			return read(config, types.introspectForDeserialization(type, types.introspectClassAnnotations(type)))
				.map(unwrapping::transform);
		});
	}

	private static boolean hasAnySetter(DeserializationConfig config, BeanDescription description) {
		return description.findAnySetterAccessor() != null || Stream
			.concat(description.getConstructors().stream(), description.getFactoryMethods().stream())
			.flatMap((creator) -> IntStream.range(0, creator.getParameterCount()).mapToObj(creator::getParameter))
			.anyMatch((parameter) -> Boolean.TRUE
				.equals(config.getAnnotationIntrospector().hasAnySetter(config, parameter)));
	}

	/** Returns the components that are written for a type, except for unwrapped ones. */
	static Stream<BeanPropertyDefinition> written(DeserializationConfig config, BeanDescription description) {
		return config.classIntrospectorInstance()
			.introspectForSerialization(description.getType(), description.getClassInfo())
			.findProperties()
			.stream()
			.filter((component) -> unwrapping(config, component.getAccessor()) == null);
	}

	private static @Nullable NameTransformer unwrapping(DeserializationConfig config,
			@Nullable AnnotatedMember member) {
		return (member != null) ? config.getAnnotationIntrospector().findUnwrappingNameTransformer(config, member)
				: null;
	}

	private static Set<String> namesOf(BeanPropertyDefinition component) {
		return Stream
			.concat(Stream.of(component.getName()), component.findAliases().stream().map(PropertyName::getSimpleName))
			.collect(Collectors.toSet());
	}

}
