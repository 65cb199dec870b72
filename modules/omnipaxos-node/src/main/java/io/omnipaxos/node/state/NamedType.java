package io.omnipaxos.node.state;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.omnipaxos.objects.internal.json.Flaw;
import io.omnipaxos.objects.internal.json.JsonCodec;

/**
 * A type whose values are stored with its name: their codec and their comparison.
 * Thread-safe.
 *
 * @param <T> type of the values
 */
final class NamedType<T> {

	private final String name;

	private final JsonCodec<T> codec;

	/**
	 * Checks a type.
	 * @throws IllegalArgumentException if its values can't be restored
	 */
	NamedType(String name, Type type) {
		this.name = name;
		// An addition of a newer version may matter, and is unknown here.
		this.codec = checked(JsonCodec.wholly(type));
	}

	/** Refuses a type whose values can't be restored. */
	static <V> JsonCodec<V> checked(JsonCodec<V> codec) {
		List<Flaw> flaws = codec.flaws();
		if (!flaws.isEmpty()) {
			throw new IllegalArgumentException(flaws.stream().map(Flaw::toString).collect(Collectors.joining("; ")));
		}
		return codec;
	}

	/** Returns the name of a class without an annotation. */
	static String simpleNameOf(Class<?> type) {
		String simple = type.getSimpleName();
		return simple.substring(0, 1).toLowerCase(Locale.ROOT) + simple.substring(1);
	}

	String name() {
		return this.name;
	}

	byte[] encode(T value) {
		return encode(value, 0);
	}

	/** Writes a value behind so many bytes, which are left to the caller. */
	byte[] encode(T value, int head) {
		return this.codec.encode(value, head);
	}

	T decode(byte[] content) {
		return decode(content, 0);
	}

	/** Reads a value inside an array. */
	T decode(byte[] bytes, int from) {
		return this.codec.decode(bytes, from);
	}

	/**
	 * Returns a digest of a value, which is the same for every version and in every
	 * location.
	 */
	long print(T value, byte[] content) {
		// A text may contain the word as well, which does no harm.
		boolean mayHoldNull = new String(content, StandardCharsets.ISO_8859_1).contains("null");
		return RequestPrint.of(this.name, mayHoldNull ? this.codec.encodePresent(value) : content);
	}

}
