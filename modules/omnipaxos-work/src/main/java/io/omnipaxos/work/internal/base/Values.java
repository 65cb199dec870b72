package io.omnipaxos.work.internal.base;

import java.lang.invoke.MethodType;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.objects.internal.json.Flaw;
import io.omnipaxos.objects.internal.json.JsonCodec;
import io.omnipaxos.work.internal.base.StoredJson.Mapper;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.json.JsonMapper;

/**
 * Arguments, results and answers as JSON, as log entries are. The application's mapper
 * only writes what the default one can't, because older releases read everything with the
 * default one.
 */
public final class Values {

	private static final Codecs STANDARD = new Codecs((sorted) -> JsonCodec.inOrder(null, sorted));

	private static final Codecs THOROUGH = new Codecs(JsonCodec::thorough);

	public static final Values DEFAULT = new Values(null);

	public static final ObjectReader TREES = JsonMapper.shared()
		.reader(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

	private final @Nullable Codecs own;

	private final boolean finalFields;

	public Values(@Nullable JsonMapper mapper) {
		this((mapper != null) ? new Codecs((sorted) -> JsonCodec.inOrder(mapper, sorted)) : null, true);
	}

	private Values(@Nullable Codecs own, boolean finalFields) {
		this.own = own;
		this.finalFields = finalFields;
	}

	/**
	 * Checks that objects of a type can be stored, if there are any.
	 * @throws IllegalArgumentException if not, and why
	 */
	public void check(Type type) {
		if (!isVoid(type)) {
			codecs(type).of(type);
		}
	}

	/** Returns whether a type does not say what its values contain. */
	private static boolean isVague(Type type) {
		return type instanceof Class<?> raw && (raw.isArray() ? isVague(raw.getComponentType())
				: raw == Object.class || raw == Number.class || raw.getTypeParameters().length > 0);
	}

	/**
	 * Writes the result of a step. One that would not come back as it was, because its
	 * type is vague, is written all the same, as its step must not run again.
	 */
	public @Nullable String writeResult(Type type, @Nullable Object value) {
		if (value == null || !isVague(type)) {
			return write(type, value);
		}
		try {
			return write(type, value, false);
		}
		catch (IllegalArgumentException ex) {
			return writeUnchecked(value).needingType().text();
		}
	}

	private StoredJson writeUnchecked(Object value) {
		try {
			// Also has the names of subtypes.
			return StoredJson.parse(write(value, false));
		}
		catch (IllegalArgumentException ex) {
			return new StoredJson(Mapper.BY_NAME, false,
					new String(STANDARD.of(Object.class).encodePresent(value), StandardCharsets.UTF_8));
		}
	}

	public static String askForType(Type vague) {
		return ("%s.class does not say what the result of the step contains, which would come back as something else."
				+ " Pass the exact class, or a type such as new TypeReference<List<Seat>>() {}, which also reads the"
				+ " stored result")
			.formatted(vague.getTypeName());
	}

	private static boolean isVoid(Type type) {
		return type == Void.class || type == void.class;
	}

	private Codecs codecs(Type type) {
		try {
			STANDARD.of(type);
			return STANDARD;
		}
		catch (IllegalArgumentException ex) {
			if (this.own == null) {
				throw ex;
			}
			return this.own;
		}
	}

	/**
	 * Writes an argument or a result. If a number can't keep its class, it is written as
	 * by older releases, because a refusal comes after the step has run.
	 */
	public @Nullable String write(Type type, @Nullable Object value) {
		try {
			return (value != null) ? write(type, value, false) : null;
		}
		catch (IllegalArgumentException ex) {
			if (codecs(type) == STANDARD) {
				try {
					return new String(JsonCodec.of(type).encode(Objects.requireNonNull(value)), StandardCharsets.UTF_8);
				}
				catch (IllegalArgumentException again) {
					ex.addSuppressed(again);
				}
			}
			throw ex;
		}
	}

	private String write(Type type, Object value, boolean sorted) {
		try {
			return writeUsually(type, value, sorted);
		}
		catch (IllegalArgumentException ex) {
			if (codecs(type) != STANDARD) {
				throw ex;
			}
			return writeThoroughly(type, value, sorted);
		}
	}

	private static String writeThoroughly(Type type, Object value, boolean sorted) {
		return new StoredJson(Mapper.THOROUGH, false, THOROUGH.write(type, value, sorted)).text();
	}

	/**
	 * The check of the default mapper proves nothing about a final field. Its initializer
	 * may give the same time or user here and now, and another one in the job.
	 */
	private static String writeWithFinalFields(Type type, Object value, boolean sorted) {
		String plain = STANDARD.write(type, value, sorted);
		try {
			return STANDARD.of(type).skipsFinalFields() ? writeThoroughly(type, value, sorted) : plain;
		}
		catch (IllegalArgumentException ex) {
			// Jackson can't read the field, so the constructor has to compute it.
			return plain;
		}
	}

	private String writeUsually(Type type, Object value, boolean sorted) {
		try {
			return this.finalFields ? writeWithFinalFields(type, value, sorted) : STANDARD.write(type, value, sorted);
		}
		catch (IllegalArgumentException ex) {
			if (this.own == null) {
				throw ex;
			}
			return new StoredJson(Mapper.APPLICATION, false, this.own.write(type, value, sorted)).text();
		}
	}

	/**
	 * Writes an answer or a message. Every JVM writes equal ones alike, as a repetition
	 * is recognized by its JSON.
	 */
	public String write(Object value) {
		return write(value, true);
	}

	/**
	 * Writes a value that the reader may know as its sealed interface, and so needs the
	 * name of its class.
	 */
	private String write(Object value, boolean sorted) {
		if (value instanceof JsonNode tree) {
			return new StoredJson(Mapper.BY_NAME, false, tree.toString()).text();
		}
		if (value instanceof Collection<?> elements) {
			return writeAll(elements, sorted);
		}
		return write(typeOf(value), value, sorted);
	}

	/**
	 * Returns an answer or a message as releases before 0.0.8 have stored it, which gave
	 * final fields no form of their own.
	 * @param json what {@link #write(Object)} has returned for it
	 */
	public String earlierForm(Object value, String json) {
		return (StoredJson.parse(json).mapper() == Mapper.PLAIN) ? json : new Values(this.own, false).write(value);
	}

	/** Returns the class with which an answer or a message is written and compared. */
	public static Class<?> typeOf(Object value) {
		if (value instanceof Collection<?>) {
			return (value instanceof Set<?>) ? Set.class : List.class;
		}
		return (value instanceof Enum<?> constant) ? constant.getDeclaringClass() : family(value.getClass());
	}

	/**
	 * Returns whether two texts only differ in the order of sets and maps, or the classes
	 * of numbers. Only the type tells sets from lists, and its {@code equals} alone may
	 * ignore fields.
	 */
	public boolean isOtherForm(Class<?> type, String one, String other) {
		try {
			JsonNode first = TREES.readTree(one);
			JsonNode second = TREES.readTree(other);
			return !one.equals(other) && (first.equals(second) || (unordered(first).equals(unordered(second))
					&& Objects.equals(readWithoutClasses(type, one), readWithoutClasses(type, other))));
		}
		catch (JacksonException | IllegalArgumentException ex) {
			// What this type can't read is another value.
			return false;
		}
	}

	private @Nullable Object readWithoutClasses(Type type, String json) {
		return read(type, StoredJson.parse(json).withoutClassesOfNumbers().text());
	}

	private static Object unordered(JsonNode json) {
		if (json.isArray()) {
			return json.valueStream().collect(Collectors.groupingBy(Values::unordered, Collectors.counting()));
		}
		return json.isObject() ? json.propertyStream()
			.collect(Collectors.toMap(Map.Entry::getKey, (property) -> unordered(property.getValue()))) : json;
	}

	private String writeAll(Collection<?> elements, boolean sorted) {
		List<String> parts = elements.stream()
			.map((element) -> (element == null) ? "null"
					: isBoxed(element) ? write(Object.class, element, sorted) : write(element, sorted))
			.collect(Collectors.toCollection(ArrayList::new));
		if (sorted && elements instanceof Set && !(elements instanceof EnumSet)
				&& !elements.spliterator().hasCharacteristics(Spliterator.ORDERED)) {
			Collections.sort(parts);
		}
		return StoredJson.array(parts).text();
	}

	/** Returns whether a value is a number whose class {@code List.class} would lose. */
	private static boolean isBoxed(Object value) {
		return value instanceof Long || value instanceof BigDecimal || value instanceof BigInteger
				|| value instanceof Float || value instanceof Short;
	}

	private static Class<?> family(Class<?> type) {
		return Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
			.filter((parent) -> parent.isSealed() && Modifier.isAbstract(parent.getModifiers())
					&& parent.getClassLoader() != null)
			.findFirst()
			.<Class<?>>map(Values::family)
			.orElse(type);
	}

	/** A release may have stopped using a result, which is not read then. */
	public @Nullable Object read(Type type, @Nullable String json) {
		return read(type, json, (owner, name) -> {
		});
	}

	/** The same, and tells the class and the name of each component that it drops. */
	public @Nullable Object read(Type type, @Nullable String json, BiConsumer<Class<?>, String> dropped) {
		if (json == null || isVoid(type)) {
			return null;
		}
		StoredJson stored = StoredJson.parse(json);
		if (stored.needsType() && isVague(type)) {
			throw new IllegalArgumentException(askForType(type));
		}
		Codecs codecs = (stored.mapper() == Mapper.THOROUGH) ? THOROUGH
				: (this.own != null && stored.mapper() == Mapper.APPLICATION) ? this.own : codecs(type);
		Object value = codecs.of(type).decode(json.getBytes(StandardCharsets.UTF_8), dropped);
		// Jackson takes a number for the position of a constant.
		if (value instanceof Enum<?> && stored.scalar().matches("\\d+")
				&& !StoredJson.parse(codecs.write(type, value, false)).scalar().equals(stored.scalar())) {
			throw new IllegalArgumentException("Not a %s: the value is a number".formatted(type.getTypeName()));
		}
		return value;
	}

	/** Returns a value as the type with which it was read, which may include null. */
	@SuppressWarnings({ "unchecked", "NullAway", "TypeParameterUnusedInFormals" })
	public static <R extends @Nullable Object> R cast(@Nullable Object value) {
		return (R) value;
	}

	/** The codecs of one mapper. */
	private static final class Codecs {

		private final Function<Boolean, Function<Type, JsonCodec<Object>>> factoryIfSorted;

		/** Each is created for its first value. */
		private final Map<Boolean, Function<Type, JsonCodec<Object>>> factories = new ConcurrentHashMap<>();

		private final Map<Type, JsonCodec<Object>> plain = new ConcurrentHashMap<>();

		private final Map<Type, JsonCodec<Object>> sorting = new ConcurrentHashMap<>();

		Codecs(Function<Boolean, Function<Type, JsonCodec<Object>>> factoryIfSorted) {
			this.factoryIfSorted = factoryIfSorted;
		}

		String write(Type type, Object value, boolean sorted) {
			return new String(of(type, sorted).encode(value), StandardCharsets.UTF_8);
		}

		JsonCodec<Object> of(Type type) {
			return of(type, false);
		}

		private JsonCodec<Object> of(Type type, boolean sorted) {
			return (sorted ? this.sorting : this.plain).computeIfAbsent(type, (first) -> create(type, sorted));
		}

		private JsonCodec<Object> create(Type type, boolean sorted) {
			if (JsonMapper.shared().constructType(type).isTypeOrSubTypeOf(Future.class)) {
				throw new IllegalArgumentException("%s can't be stored: wait for it in a step, and return its result"
					.formatted(type.getTypeName()));
			}
			JsonCodec<Object> codec = this.factories.computeIfAbsent(sorted, this.factoryIfSorted)
				.apply((type instanceof Class<?> single) ? MethodType.methodType(single).wrap().returnType() : type);
			if (!codec.flaws().isEmpty()) {
				throw new IllegalArgumentException("%s can't be stored: %s".formatted(type.getTypeName(),
						codec.flaws().stream().map(Flaw::toString).collect(Collectors.joining(" "))));
			}
			return codec;
		}

	}

}
