package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

/**
 * Writes values of a type as JSON, and reads them. Thread-safe.
 * <p>
 * A value that would be different when it is read back is refused. The type is checked
 * once. If all its values are certain to be restored, writing them costs nothing more.
 * Otherwise, each value is read back and compared.
 * <p>
 * Enum constants are written by name, which a space before the JSON indicates. The first
 * release wrote the result of {@code toString}, which may be the name of another
 * constant.
 *
 * @param <T> type of the values
 */
public final class JsonCodec<T> {

	private static final byte BY_NAME = ' ';

	private static final int LARGE = 1 << 20;

	private final JavaType type;

	/** Whether the mapper is the one of this library, which supports changed types. */
	private final boolean own;

	private final Likeness likeness;

	private final ObjectWriter writer;

	/** Reads JSON in which enum constants are written by name. */
	private final ObjectReader reader;

	/**
	 * Reads JSON in which enum constants are written by {@code toString}, which is
	 * usually the name.
	 */
	private final ObjectReader textReader;

	/** Whether a value with components that the type does not know is refused. */
	private final boolean wholly;

	/** Whether numbers keep their {@linkplain NumberClasses classes}. */
	private final boolean exact;

	private final TypeSurvey survey;

	/** Classes of which a value was restored correctly. */
	private final Set<Class<?>> tried = ConcurrentHashMap.newKeySet();

	private JsonCodec(JsonMapper mapper, Type type, boolean wholly) {
		this(mapper, type, wholly, LogMapper.isOwn(mapper), false);
	}

	private JsonCodec(JsonMapper mapper, Type type, boolean wholly, boolean own, boolean exact) {
		this.type = mapper.constructType(type);
		this.wholly = wholly;
		this.own = own;
		this.exact = exact;
		this.likeness = new Likeness(mapper, exact);
		ObjectWriter writing = mapper.writerFor(this.type);
		this.writer = this.own ? writing.without(EnumFeature.WRITE_ENUMS_USING_TO_STRING) : writing;
		ObjectReader reading = mapper.readerFor(this.type);
		this.textReader = wholly ? reading.withHandler(new NothingUnknown()) : reading;
		this.reader = this.own ? this.textReader.without(EnumFeature.READ_ENUMS_USING_TO_STRING) : this.textReader;
		this.survey = TypeSurvey.of(mapper, this.type);
	}

	/** Returns a codec for a type, generic or not. */
	public static <T> JsonCodec<T> of(Type type) {
		return new JsonCodec<>(LogMapper.INSTANCE, type, false);
	}

	/**
	 * Returns a codec that refuses values of a newer version if they have components that
	 * this version does not know, unless these are null. Computed getters are not
	 * written, because another version may have more of them. Equal sets are written in
	 * the same order by every JVM.
	 */
	public static <T> JsonCodec<T> wholly(Type type) {
		return new JsonCodec<>(LogMapper.WITHOUT_COMPUTED, type, true);
	}

	/**
	 * Returns a codec with the application's own mapper and its settings. Each value is
	 * read back and compared.
	 */
	public static <T> JsonCodec<T> of(Type type, JsonMapper mapper) {
		return new JsonCodec<>(mapper, type, false);
	}

	/**
	 * Returns codecs whose sets and maps have the order in which they were written, and
	 * so the same one in every JVM. Their numbers keep their classes, also in an
	 * {@code Object}.
	 * @param mapper the application's own mapper, or {@code null} for the default one
	 * @param sorted whether to sort sets and maps that have no order, so that all JVMs
	 * write the same JSON for equal values
	 */
	public static Function<Type, JsonCodec<Object>> inOrder(@Nullable JsonMapper mapper, boolean sorted) {
		JsonMapper ordered = (mapper != null) ? ReadInOrder.addTo(mapper) : LogMapper.IN_ORDER;
		JsonMapper used = sorted ? LogMapper.sorting(ordered) : ordered;
		return (type) -> new JsonCodec<>(used, type, false, mapper == null, true);
	}

	/** Returns the same with the {@link ThoroughMapper}. */
	public static Function<Type, JsonCodec<Object>> thorough(boolean sorted) {
		JsonMapper used = sorted ? LogMapper.sorting(ThoroughMapper.INSTANCE) : ThoroughMapper.INSTANCE;
		return (type) -> new JsonCodec<>(used, type, false, true, true);
	}

	/**
	 * Returns the parts of this type that certainly can't be restored, as far as this is
	 * known without a value.
	 */
	public List<Flaw> flaws() {
		return this.survey.flaws();
	}

	/** Returns whether values may have final fields that keep their initial values. */
	public boolean skipsFinalFields() {
		return this.survey.skipsFinalFields();
	}

	/**
	 * Writes a value.
	 * @throws IllegalArgumentException if the value can't be written or would not be
	 * restored correctly; the message names the part
	 */
	public byte[] encode(T value) {
		return encode(value, 0);
	}

	/**
	 * Does the same for a caller that writes something before the value.
	 * @param from where the value begins in the array, which ends with it
	 */
	public byte[] encode(T value, int from) {
		byte[] bytes = write(value, from);
		if (!this.survey.isSafe() || !this.tried.contains(value.getClass())) {
			String difference = difference(value, bytes, from);
			if (difference != null && this.exact) {
				bytes = withNumberClasses(value, Arrays.copyOf(bytes, this.survey.hasEnums() ? from + 1 : from));
				difference = difference(value, bytes, from);
			}
			if (difference != null) {
				throw new IllegalArgumentException(
						"This %s would be different when it is read back: %s".formatted(name(), difference));
			}
			this.tried.add(value.getClass());
		}
		return bytes;
	}

	private byte[] withNumberClasses(T value, byte[] head) {
		byte[] json = NumberClasses.write(this.writer, value);
		return ByteBuffer.allocate(head.length + json.length).put(head).put(json).array();
	}

	private byte[] write(T value, int from) {
		byte[] json = write(this.writer, value);
		boolean marked = this.survey.hasEnums();
		if (from == 0 && !marked) {
			return json;
		}
		int begin = marked ? from + 1 : from;
		byte[] bytes = new byte[begin + json.length];
		if (marked) {
			bytes[from] = BY_NAME;
		}
		System.arraycopy(json, 0, bytes, begin, json.length);
		return bytes;
	}

	private byte[] write(ObjectWriter writing, T value) {
		try {
			return writing.writeValueAsBytes(value);
		}
		catch (JacksonException ex) {
			throw new IllegalArgumentException("Can't write this %s as JSON: %s%s".formatted(name(),
					JsonFailures.place(ex), ex.getOriginalMessage()), JsonFailures.redacted(ex, ex.getCause()));
		}
	}

	/**
	 * Checks a value before it is appended, because a decided entry that no node can read
	 * would block every subscription.
	 */
	private @Nullable String difference(T value, byte[] bytes, int from) {
		T read;
		try {
			read = decode(bytes, from);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"This %s can be written as JSON, but not read back. Make it a record, or configure Jackson: %s"
						.formatted(name(), ex.getMessage()),
					ex);
		}
		return this.likeness.difference(value, read);
	}

	/**
	 * Reads a value that any release has written.
	 * @throws IllegalArgumentException if the bytes are not a value of this type
	 */
	public T decode(byte[] bytes) {
		return decode(bytes, 0);
	}

	/** Does the same for a value that begins within an array, and ends with it. */
	public T decode(byte[] bytes, int from) {
		return decode(bytes, from, UnaryOperator.identity());
	}

	/**
	 * Does the same, and reports the components that it drops.
	 * @param dropped gets the class and the name of each
	 */
	public T decode(byte[] bytes, BiConsumer<Class<?>, String> dropped) {
		UnknownComponents unknown = new UnknownComponents();
		T value = decode(bytes, 0, (reading) -> reading.withHandler(unknown));
		unknown.reportLost(() -> this.reader.readTree(bytes), () -> writeAgain(value), dropped);
		return value;
	}

	private JsonNode writeAgain(T value) {
		try {
			return this.reader.readTree(this.writer.writeValueAsBytes(value));
		}
		catch (JacksonException ex) {
			// It can still be used, but none of its components would be stored again.
			return this.reader.createObjectNode();
		}
	}

	private T decode(byte[] bytes, int from, UnaryOperator<ObjectReader> settings) {
		ObjectReader reading = (bytes.length > from && bytes[from] == BY_NAME) ? this.reader : this.textReader;
		try {
			return some(
					read(settings.apply(reading), (from > 0) ? Arrays.copyOfRange(bytes, from, bytes.length) : bytes));
		}
		catch (JacksonException ex) {
			throw JsonFailures.unreadable("a " + name(), ex);
		}
	}

	private @Nullable T read(ObjectReader reading, byte[] bytes) {
		try {
			return parse(reading, bytes);
		}
		catch (UnrecognizedPropertyException ex) {
			if (!this.own || this.wholly) {
				throw ex;
			}
			return parse(reading.without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES), bytes);
		}
	}

	private @Nullable T parse(ObjectReader reading, byte[] bytes) {
		if (this.exact && NumberClasses.areIn(bytes)) {
			try (JsonParser parser = NumberClasses.parser(reading, bytes)) {
				return reading.readValue(parser);
			}
		}
		if (!this.own || bytes.length < LARGE) {
			return reading.readValue(bytes);
		}
		try (JsonParser parser = LogMapper.FOR_MANY_NAMES.createParser(ObjectReadContext.empty(), bytes)) {
			return reading.readValue(parser);
		}
	}

	/**
	 * Returns a value as JSON without absent components, so that all versions that can
	 * read it write the same.
	 */
	public byte[] encodePresent(T value) {
		return write(LogMapper.WITHOUT_ABSENT.writerFor(this.type).without(EnumFeature.WRITE_ENUMS_USING_TO_STRING),
				value);
	}

	/**
	 * Returns whether two values have the same content, ignoring the order of sets and
	 * maps.
	 */
	public boolean isSame(T one, T other) {
		return this.likeness.difference(one, other) == null;
	}

	private T some(@Nullable T value) {
		if (value == null) {
			throw new IllegalArgumentException("Not a %s: null".formatted(name()));
		}
		return value;
	}

	private String name() {
		return this.type.toCanonical();
	}

}
