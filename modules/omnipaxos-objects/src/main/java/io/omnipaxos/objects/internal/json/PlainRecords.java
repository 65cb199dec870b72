package io.omnipaxos.objects.internal.json;

import java.lang.annotation.Annotation;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Reads and writes records of {@linkplain PlainType simple values} in the same format as
 * Jackson, but several times faster. Everything else, such as characters that need
 * escaping or missing components, is left to Jackson. With Jackson alone, an entry on
 * three nodes takes a third more processor time, and a command a fifth.
 *
 * @param <T> type of the record
 */
public final class PlainRecords<T> {

	private static final byte[] NULL = { 'n', 'u', 'l', 'l' };

	private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

	/** A one in each byte. */
	private static final long EACH = 0x0101010101010101L;

	/** The highest bit of each byte. */
	private static final long HIGHEST = EACH << (Byte.SIZE - 1);

	private final MethodHandle constructor;

	private final MethodHandle[] accessors;

	private final PlainType[] types;

	private final List<String> names;

	/** The JSON text before each component's value, and after the last one. */
	private final byte[][] between;

	private PlainRecords(MethodHandle constructor, MethodHandle[] accessors, PlainType[] types, List<String> names,
			byte[][] between) {
		this.constructor = constructor;
		this.accessors = accessors;
		this.types = types;
		this.names = names;
		this.between = between;
	}

	/**
	 * Returns an instance for a type, or {@code null} if its records are not simple
	 * enough.
	 */
	public static <T> @Nullable PlainRecords<T> of(Class<T> type) {
		if (!type.isRecord() || type.getDeclaredConstructors().length != 1 || isAnnotated(type)) {
			return null;
		}
		RecordComponent[] components = type.getRecordComponents();
		Class<?>[] classes = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
		String opening = Arrays.stream(classes).anyMatch(Class::isEnum) ? (char) JsonCodec.BY_NAME + "{" : "{";
		PlainType[] types = new PlainType[components.length];
		byte[][] between = new byte[components.length + 1][];
		for (int i = 0; i < components.length; i++) {
			String name = components[i].getName();
			PlainType plain = PlainType.of(classes[i]);
			if (plain == null || !name.matches("[A-Za-z0-9_]+") || (classes[i].isEnum() && isAnnotated(classes[i]))) {
				return null;
			}
			types[i] = plain;
			between[i] = (((i > 0) ? "," : opening) + '"' + name + "\":").getBytes(StandardCharsets.US_ASCII);
		}
		between[components.length] = ((components.length > 0) ? "}" : "{}").getBytes(StandardCharsets.US_ASCII);
		try {
			Constructor<T> constructor = type.getDeclaredConstructor(classes);
			constructor.setAccessible(true);
			MethodHandles.Lookup lookup = MethodHandles.lookup();
			MethodHandle[] accessors = new MethodHandle[components.length];
			for (int i = 0; i < components.length; i++) {
				components[i].getAccessor().setAccessible(true);
				accessors[i] = lookup.unreflect(components[i].getAccessor())
					.asType(MethodType.methodType(Object.class, Object.class));
			}
			return new PlainRecords<>(
					lookup.unreflectConstructor(constructor)
						.asSpreader(Object[].class, types.length)
						.asType(MethodType.methodType(Object.class, Object[].class)),
					accessors, types, Arrays.stream(components).map(RecordComponent::getName).toList(), between);
		}
		catch (ReflectiveOperationException | RuntimeException ex) {
			// Jackson can read the type, or reports why it can't.
			return null;
		}
	}

	/**
	 * Whether the type has annotations for Jackson, which also takes those of interfaces.
	 */
	private static boolean isAnnotated(Class<?> type) {
		List<AnnotatedElement> places = new ArrayList<>(List.of(type));
		places.addAll(List.of(type.getDeclaredFields()));
		places.addAll(List.of(type.getDeclaredMethods()));
		for (Constructor<?> constructor : type.getDeclaredConstructors()) {
			places.add(constructor);
			places.addAll(List.of(constructor.getParameters()));
		}
		return places.stream()
			.flatMap((place) -> Arrays.stream(place.getAnnotations()))
			.map(Annotation::annotationType)
			.anyMatch((annotation) -> isOfJackson(annotation) || isBundle(annotation))
				|| Arrays.stream(type.getInterfaces()).anyMatch(PlainRecords::isAnnotated);
	}

	private static boolean isOfJackson(Class<?> annotation) {
		return annotation.getName().contains("jackson");
	}

	/** An annotation of the application can stand for several of Jackson. */
	private static boolean isBundle(Class<?> annotation) {
		return Arrays.stream(annotation.getAnnotations()).anyMatch((inner) -> isOfJackson(inner.annotationType()));
	}

	/** Returns the names of the components in their order. */
	public List<String> names() {
		return this.names;
	}

	/**
	 * Returns a component as it stands in JSON, without quotes and escapes, or
	 * {@code null} if it is absent.
	 */
	public @Nullable String text(T value, int place) {
		Object component = component(value, place);
		return (component != null) ? this.types[place].text(component) : null;
	}

	/**
	 * Returns the JSON of a record, or {@code null} if Jackson has to write it.
	 * @param from where the JSON begins in the array, which ends with it
	 */
	public byte @Nullable [] write(T value, int from) {
		byte[][] values = new byte[this.accessors.length][];
		int length = from + this.between[values.length].length;
		for (int i = 0; i < values.length; i++) {
			byte[] written = plainBytes(text(value, i));
			if (written == null) {
				return null;
			}
			values[i] = written;
			length += this.between[i].length + written.length + (this.types[i].isQuoted() ? 2 : 0);
		}
		byte[] json = new byte[length];
		int end = from;
		for (int i = 0; i < values.length; i++) {
			end = put(this.between[i], json, end);
			if (this.types[i].isQuoted()) {
				json[end] = '"';
				end = put(values[i], json, end + 1);
				json[end++] = '"';
			}
			else {
				end = put(values[i], json, end);
			}
		}
		put(this.between[values.length], json, end);
		return json;
	}

	private @Nullable Object component(T value, int place) {
		try {
			return this.accessors[place].invokeExact((Object) value);
		}
		catch (Throwable ex) {
			// Jackson will fail in the same way, and report it as usual.
			return null;
		}
	}

	/**
	 * Returns the bytes of a text if they are ASCII without characters to escape,
	 * otherwise {@code null}.
	 */
	private static byte @Nullable [] plainBytes(@Nullable String text) {
		if (text == null) {
			return null;
		}
		byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
		// Characters without a byte in this encoding become question marks.
		return (endOfPlain(bytes, 0) == bytes.length
				&& (!mayHoldQuestion(bytes) || new String(bytes, StandardCharsets.ISO_8859_1).equals(text))) ? bytes
						: null;
	}

	/** Returns whether there may be a question mark in ASCII text. */
	private static boolean mayHoldQuestion(byte[] bytes) {
		int at = 0;
		while (at <= bytes.length - Long.BYTES) {
			if (((((long) WORDS.get(bytes, at) ^ (EACH * '?')) - EACH) & HIGHEST) != 0) {
				return true;
			}
			at += Long.BYTES;
		}
		while (at < bytes.length && bytes[at] != '?') {
			at++;
		}
		return at < bytes.length;
	}

	/**
	 * Returns the position of the first byte that ends a simple text. Checks eight bytes
	 * at a time as long as none of them does.
	 */
	private static int endOfPlain(byte[] bytes, int from) {
		int at = from;
		while (at <= bytes.length - Long.BYTES && arePlain((long) WORDS.get(bytes, at))) {
			at += Long.BYTES;
		}
		while (at < bytes.length && bytes[at] >= ' ' && bytes[at] != '"' && bytes[at] != '\\') {
			at++;
		}
		return at;
	}

	/** Sets the highest bit of each byte that is out of range or has to be escaped. */
	private static boolean arePlain(long eight) {
		long quotes = eight ^ (EACH * '"');
		long backslashes = eight ^ (EACH * '\\');
		long odd = eight | (eight - EACH * ' ') | (quotes - EACH) | (backslashes - EACH);
		return (odd & HIGHEST) == 0;
	}

	private static int put(byte[] bytes, byte[] json, int at) {
		System.arraycopy(bytes, 0, json, at, bytes.length);
		return at + bytes.length;
	}

	/**
	 * Returns the record, or {@code null} if Jackson has to read it.
	 * @param from where the JSON begins, which ends with the array
	 */
	@SuppressWarnings("unchecked")
	public @Nullable T read(byte[] json, int from) {
		@Nullable Object @Nullable [] values = components(json, from, false);
		if (values == null) {
			return null;
		}
		try {
			return (T) this.constructor.invokeExact(values);
		}
		catch (Throwable ex) {
			// Jackson will fail in the same way, and report it as usual.
			return null;
		}
	}

	/**
	 * Returns the components of a record as they stand in its JSON, without quotes, or
	 * {@code null} if Jackson has to read them.
	 */
	public @Nullable Object @Nullable [] texts(byte[] json) {
		return components(json, 0, true);
	}

	private @Nullable Object @Nullable [] components(byte[] json, int from, boolean asTexts) {
		@Nullable Object[] values = new Object[this.types.length];
		int at = from;
		for (int i = 0; i < values.length; i++) {
			if (!matches(json, at, this.between[i])) {
				return null;
			}
			at += this.between[i].length;
			PlainType type = this.types[i];
			if (at < json.length && json[at] == 'n' && type.isNullable() && matches(json, at, NULL)) {
				at += NULL.length;
				continue;
			}
			int quote = type.isQuoted() ? 1 : 0;
			int end = type.isQuoted() ? endOfQuoted(json, at) : endOfBare(json, at);
			if (end < 0) {
				return null;
			}
			values[i] = asTexts ? PlainType.ascii(json, at + quote, end) : type.read(json, at + quote, end);
			if (values[i] == null) {
				return null;
			}
			at = end + quote;
		}
		byte[] end = this.between[values.length];
		return (at + end.length == json.length && matches(json, at, end)) ? values : null;
	}

	private static boolean matches(byte[] json, int at, byte[] expected) {
		int length = expected.length;
		if (at + length > json.length) {
			return false;
		}
		if (length < Long.BYTES || length > 2 * Long.BYTES) {
			return Arrays.equals(json, at, at + length, expected, 0, length);
		}
		// Most names are so long: two words, which may overlap, have all of it.
		int last = length - Long.BYTES;
		return (long) WORDS.get(json, at) == (long) WORDS.get(expected, 0)
				&& (long) WORDS.get(json, at + last) == (long) WORDS.get(expected, last);
	}

	/** Returns the position of the closing quote of a simple text, or -1. */
	private static int endOfQuoted(byte[] json, int begin) {
		int end = (begin < json.length && json[begin] == '"') ? endOfPlain(json, begin + 1) : json.length;
		return (end < json.length && json[end] == '"') ? end : -1;
	}

	/** Returns the end of a number or truth value, or -1. */
	private static int endOfBare(byte[] json, int begin) {
		int end = begin;
		while (end < json.length && (json[end] == '-' || json[end] == '.' || Character.isLetterOrDigit(json[end]))) {
			end++;
		}
		return (end > begin) ? end : -1;
	}

}
