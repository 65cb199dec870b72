package io.omnipaxos.objects.internal.json;

import java.util.Arrays;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeSerializer;

/**
 * Resolves names in the present version of a type: components, enum constants and
 * subtypes, including their previous names. Thread-safe.
 */
final class TypeNames {

	private final JsonMapper mapper;

	TypeNames(JsonMapper mapper) {
		this.mapper = mapper;
	}

	/**
	 * Returns whether a name can be resolved.
	 * @param from type at which the name starts
	 */
	boolean lead(JavaType from, String name) {
		if (from.isReferenceType()) {
			return lead(from.getReferencedType(), name);
		}
		if (from.isContainerType()) {
			return lead(from.getContentType(), name) || from.isMapLikeType() && lead(from.getKeyType(), name);
		}
		if (from.isEnumType()) {
			return isConstant(from, name);
		}
		if (from.isJavaLangObject() || Likeness.isOfTheJdk(from.getRawClass())) {
			// The type now has its own format, which can read the previous one.
			return true;
		}
		// A name may itself contain a dot.
		for (int end = name.indexOf('.'); end >= 0; end = name.indexOf('.', end + 1)) {
			JavaType next = next(from, name.substring(0, end));
			if (next != null && lead(next, name.substring(end + 1))) {
				return true;
			}
		}
		return next(from, name) != null;
	}

	private boolean isConstant(JavaType type, String name) {
		try {
			this.mapper.readerFor(type)
				.without(EnumFeature.READ_ENUMS_USING_TO_STRING)
				.readValue(this.mapper.writeValueAsString(name));
			return true;
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	/** Returns the type of the component or subtype with a name, if there is one. */
	private @Nullable JavaType next(JavaType from, String name) {
		DeserializationContext reading = this.mapper._deserializationContext();
		TypeDeserializer family = reading.findTypeDeserializer(from);
		if (family != null) {
			JavaType subtype = subtype(family, reading, name);
			if (subtype != null) {
				return subtype;
			}
		}
		if (isNamed(from.getRawClass(), name)) {
			return from;
		}
		DeserializationConfig config = this.mapper.deserializationConfig();
		ClassIntrospector introspector = config.classIntrospectorInstance();
		BeanDescription description = introspector.introspectForDeserialization(from,
				introspector.introspectClassAnnotations(from));
		Components components = Components.of(config, description);
		for (BeanPropertyDefinition component : description.findProperties()) {
			if (components.names().getOrDefault(component.getName(), Set.of()).contains(name)) {
				return component.getPrimaryType();
			}
		}
		boolean ofAnyForm = family == null && from.isAbstract() || components.others().contains(name);
		return ofAnyForm ? this.mapper.constructType(Object.class) : null;
	}

	private boolean isNamed(Class<?> type, String name) {
		try {
			return name.equals(subtypeOf(type, null, type));
		}
		catch (RuntimeException ex) {
			// A resolver of the application may only support values.
			return false;
		}
	}

	private static @Nullable JavaType subtype(TypeDeserializer family, DeserializationContext reading, String name) {
		try {
			return family.getTypeIdResolver().typeFromId(reading, name);
		}
		catch (JacksonException ex) {
			return null;
		}
	}

	/**
	 * Returns the name of a class among the subtypes of its parent, or {@code null} if it
	 * has none. The subtypes may only be declared at the sealed type.
	 * @param value a value of the class, or {@code null}
	 */
	@Nullable String subtypeOf(Class<?> type, @Nullable Object value, @Nullable Class<?> above) {
		if (above == null || Likeness.isOfTheJdk(above)) {
			return null;
		}
		SerializationContext writing = this.mapper._serializationContext();
		TypeSerializer family = writing.findTypeSerializer(this.mapper.constructType(above));
		return (family != null) ? family.getTypeIdResolver().idFromValueAndType(writing, value, type)
				: Stream.concat(Stream.ofNullable(above.getSuperclass()), Arrays.stream(above.getInterfaces()))
					.map((next) -> subtypeOf(type, value, next))
					.filter(Objects::nonNull)
					.findFirst()
					.orElse(null);
	}

}
