package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.jdk.EnumSerializer;

/**
 * Checks everything that values of a type can contain, before there are any: components,
 * elements, keys and subtypes. Some parts are certain to be restored correctly, some are
 * certain not to be. The others have to be checked with each value.
 */
final class TypeSurvey {

	/** Types that Jackson restores correctly by default. */
	static final Set<Class<?>> SCALARS = Set.of(String.class, Boolean.class, Byte.class, Short.class, Character.class,
			Integer.class, Long.class, Float.class, Double.class, BigInteger.class, BigDecimal.class, UUID.class,
			Instant.class, LocalDate.class, LocalDateTime.class, LocalTime.class, OffsetDateTime.class,
			OffsetTime.class, ZonedDateTime.class, Duration.class, Period.class, Year.class, YearMonth.class,
			MonthDay.class, OptionalInt.class, OptionalLong.class, OptionalDouble.class);

	private static final Set<Class<?>> KEYS = Set.of(String.class, Short.class, Integer.class, Long.class, UUID.class,
			LocalDate.class);

	/** Types whose restored value equals all others with the same elements. */
	private static final Set<Class<?>> CONTAINERS = Set.of(List.class, ArrayList.class, Set.class, HashSet.class,
			LinkedHashSet.class, Map.class, HashMap.class, LinkedHashMap.class);

	/** Annotations that change the name of a component, but not its format. */
	private static final Set<Class<?>> NAMING = Set.of(JsonProperty.class, JsonAlias.class, JsonInclude.class,
			JsonPropertyDescription.class);

	private final JsonMapper mapper;

	private final SerializationContext writing;

	private final DeserializationContext reading;

	private final Set<JavaType> seen = new HashSet<>();

	private final List<Flaw> flaws = new ArrayList<>();

	private boolean open;

	private boolean enums;

	private boolean skipsFinalFields;

	private TypeSurvey(JsonMapper mapper) {
		this.mapper = mapper;
		this.writing = mapper._serializationContext();
		this.reading = mapper._deserializationContext();
		this.open = !LogMapper.isOwn(mapper);
	}

	static TypeSurvey of(JsonMapper mapper, JavaType type) {
		TypeSurvey survey = new TypeSurvey(mapper);
		survey.look(type, type.getRawClass().getSimpleName());
		return survey;
	}

	/** Returns whether every value is certain to be restored correctly. */
	boolean isSafe() {
		return !this.open && this.flaws.isEmpty();
	}

	/** Returns whether values may contain enum constants. */
	boolean hasEnums() {
		return this.enums;
	}

	boolean skipsFinalFields() {
		return this.skipsFinalFields;
	}

	List<Flaw> flaws() {
		return List.copyOf(this.flaws);
	}

	private void flaw(String path, String reason) {
		this.flaws.add(new Flaw(path, reason));
	}

	private void look(JavaType type, String path) {
		if (!this.seen.add(type)) {
			return;
		}
		if (type.isReferenceType()) {
			this.open |= !type.hasRawClass(Optional.class);
			look(type.getReferencedType(), path);
		}
		else if (type.isContainerType()) {
			lookAtContainer(type, path);
		}
		else if (type.isEnumType()) {
			// The application's own mapper may treat them differently.
			this.enums = LogMapper.isOwn(this.mapper);
			ValueSerializer<?> serializer = this.writing.findValueSerializer(type);
			this.open |= !(serializer instanceof EnumSerializer);
		}
		else if (type.isPrimitive() || SCALARS.contains(type.getRawClass())) {
			this.open |= !isOfJackson(this.writing.findValueSerializer(type));
		}
		else if (type.isJavaLangObject() || Likeness.isOfTheJdk(type.getRawClass())) {
			this.open = true;
		}
		else {
			try {
				lookAtClass(type, path);
			}
			// The second exception is thrown if annotations contradict each other.
			catch (JacksonException | IllegalArgumentException ex) {
				flaw(path, "can't be written and read by Jackson: " + ex.getMessage());
			}
		}
	}

	private static boolean isOfJackson(ValueSerializer<?> serializer) {
		return serializer.getClass().getName().startsWith("tools.jackson.databind.");
	}

	private void lookAtContainer(JavaType type, String path) {
		this.open |= !type.isArrayType() && !CONTAINERS.contains(type.getRawClass());
		if (type.isMapLikeType()) {
			lookAtKey(type.getKeyType(), path);
			look(type.getContentType(), path + "{}");
		}
		else {
			// A set can't find an array, neither in the original nor in the restored set.
			look(type.getContentType(), path + "[]");
		}
	}

	private void lookAtKey(JavaType key, String path) {
		if (key.isEnumType()) {
			look(key, path);
			return;
		}
		if (KEYS.contains(key.getRawClass())) {
			return;
		}
		this.open = true;
		String name = key.getRawClass().getSimpleName();
		if (key.isRecordType() && writesItsComponents(key)) {
			flaw(path,
					("has keys of type %s, which are written by toString. Annotate the component"
							+ " of %s that identifies it with @JsonValue, or replace the map by a list")
						.formatted(name, name));
			return;
		}
		try {
			this.reading.findKeyDeserializer(key, null);
		}
		catch (JacksonException ex) {
			flaw(path, "has keys of type %s, which can't be read. Annotate it with @JsonValue and @JsonCreator"
				.formatted(name));
		}
	}

	/** Returns whether {@code toString} was generated by the compiler. */
	private boolean writesItsComponents(JavaType key) {
		BeanDescription description = Introspection.describe(this.mapper, key);
		return description.findJsonValueAccessor() == null && description.findJsonKeyAccessor() == null
				&& hasToStringOfCompiler(key.getRawClass());
	}

	/**
	 * A native image may not have the method metadata. Then each value has to be checked.
	 */
	private static boolean hasToStringOfCompiler(Class<?> type) {
		try {
			return Modifier.isFinal(type.getMethod("toString").getModifiers());
		}
		catch (NoSuchMethodException ex) {
			return false;
		}
	}

	private void lookAtClass(JavaType type, String path) {
		TypeSerializer naming = this.writing.findTypeSerializer(type);
		if (naming != null && !isLeaf(type)) {
			lookAtFamily(type, naming, path);
			return;
		}
		ValueSerializer<?> serializer = this.writing.findValueSerializer(type);
		ValueDeserializer<?> deserializer = this.reading.findContextualValueDeserializer(type, null);
		while (deserializer instanceof DelegatingDeserializer guard) {
			if (guard instanceof SingletonReader) {
				return;
			}
			deserializer = guard.getDelegatee();
		}
		if (type.isAbstract() && deserializer instanceof AbstractDeserializer) {
			flaw(path,
					("is a %s, and what is written does not say which one. Annotate %s with"
							+ " @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)%s")
						.formatted(simpleName(type), simpleName(type),
								type.getRawClass().isSealed() ? "" : " and @JsonSubTypes"));
		}
		else if (deserializer instanceof BeanDeserializerBase reader
				&& !reader.getValueInstantiator().canInstantiate()) {
			flaw(path, "can't be created by Jackson. " + wayToCreate(type));
		}
		else if (deserializer instanceof BeanDeserializerBase reader && serializer instanceof BeanSerializerBase) {
			lookAtBean(type, reader, path);
		}
		else {
			this.open = true;
		}
	}

	/** Lombok's {@code @Builder} makes the constructor private. */
	private static String wayToCreate(JavaType type) {
		boolean built = Arrays.stream(type.getRawClass().getDeclaredMethods())
			.anyMatch((method) -> method.getName().equals("builder") && Modifier.isStatic(method.getModifiers()));
		return (built
				? "Annotate %s with Lombok's @Jacksonized, and say lombok.jacksonized.jacksonVersion = 3 in"
						+ " lombok.config; or make it a record"
				: "Make %s a record, or annotate a constructor with @JsonCreator")
			.formatted(simpleName(type));
	}

	private static String simpleName(JavaType type) {
		return type.getRawClass().getSimpleName();
	}

	private static boolean isLeaf(JavaType type) {
		return type.isFinal();
	}

	private void lookAtFamily(JavaType type, TypeSerializer naming, String path) {
		Class<?> base = type.getRawClass();
		this.open |= !base.isSealed() || naming.getPropertyName() == null;
		List<Class<?>> members = base.isSealed() ? leaves(base).toList() : List.of();
		TypeDeserializer named = this.reading.findTypeDeserializer(type);
		for (Class<?> member : members) {
			if (!isToldApart(member, naming.getTypeIdResolver(), named)) {
				flaw(path, ("may be a %s, which is not read as one. Name it in @JsonSubTypes of %s, by a name that no"
						+ " other has")
					.formatted(member.getSimpleName(), base.getSimpleName()));
			}
			JavaType special = this.writing.constructSpecializedType(type, member);
			look(special, path + "(" + member.getSimpleName() + ")");
		}
	}

	private static Stream<Class<?>> leaves(Class<?> type) {
		Stream<Class<?>> below = type.isSealed()
				? Arrays.stream(type.getPermittedSubclasses()).flatMap(TypeSurvey::leaves) : Stream.of();
		return Modifier.isAbstract(type.getModifiers()) ? below : Stream.concat(Stream.of(type), below);
	}

	private boolean isToldApart(Class<?> member, TypeIdResolver writer, @Nullable TypeDeserializer reader) {
		try {
			String name = writer.idFromValueAndType(this.writing, null, member);
			JavaType read = (reader != null && name != null) ? reader.getTypeIdResolver().typeFromId(this.reading, name)
					: null;
			return read != null && read.getRawClass() == member;
		}
		catch (JacksonException ex) {
			return false;
		}
	}

	private void lookAtBean(JavaType type, BeanDeserializerBase reader, String path) {
		this.open |= !type.isFinal();
		BeanDescription description = Introspection.describe(this.mapper, type);
		Set<String> restored = Introspection.ignored(this.mapper, type);
		for (BeanPropertyDefinition component : description.findProperties()) {
			// A component with only a setter is read, but never written.
			if (reader.hasProperty(component.getName()) && component.getAccessor() != null) {
				restored.add(component.getInternalName());
				lookAtComponent(component, path + "." + component.getInternalName());
			}
		}
		boolean empty = description.findProperties().isEmpty() && description.findAnyGetter() == null;
		lookAtState(type, restored, empty, path);
	}

	private void lookAtComponent(BeanPropertyDefinition component, String path) {
		AnnotatedMember member = component.getAccessor();
		boolean plain = member.annotations()
			.map((annotation) -> (Class<?>) annotation.annotationType())
			.filter((annotation) -> annotation.getName().contains(".jackson."))
			.allMatch(NAMING::contains);
		if (plain) {
			look(member.getType(), path);
		}
		else {
			this.open = true;
		}
	}

	/** A field that is not restored may contain data that are computed again, or lost. */
	private void lookAtState(JavaType type, Set<String> restored, boolean empty, String path) {
		List<Field> lost = new ArrayList<>();
		for (Class<?> part = type.getRawClass(); part != null
				&& !Likeness.isOfTheJdk(part); part = part.getSuperclass()) {
			Arrays.stream(part.getDeclaredFields())
				.filter(Likeness::isState)
				.filter((field) -> !restored.contains(field.getName()))
				.forEach(lost::add);
		}
		this.open |= !lost.isEmpty();
		this.skipsFinalFields |= lost.stream().anyMatch((field) -> Modifier.isFinal(field.getModifiers()));
		if (empty && !lost.isEmpty()) {
			flaw(path, "is not written, because %s has no getters and setters for %s. Make it a record"
				.formatted(simpleName(type), lost.stream().map(Field::getName).toList()));
		}
	}

}
