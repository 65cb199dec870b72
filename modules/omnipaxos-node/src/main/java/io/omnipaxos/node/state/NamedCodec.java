package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.util.function.Function;

import io.omnipaxos.node.EntryCodec;

/**
 * Writes a value as a line with the name of its type, followed by its stored form.
 *
 * @param typeOf returns the type of a value
 * @param typeNamed returns the type with a name
 * @param <T> type of the values
 */
record NamedCodec<T>(Function<T, NamedType<T>> typeOf,
		Function<String, NamedType<T>> typeNamed) implements EntryCodec<T> {

	@Override
	public byte[] encode(T value) {
		NamedType<T> type = this.typeOf.apply(value);
		byte[] name = (type.name() + "\n").getBytes(StandardCharsets.UTF_8);
		byte[] written = type.encode(value, name.length);
		System.arraycopy(name, 0, written, 0, name.length);
		return written;
	}

	@Override
	public T decode(byte[] written) {
		int end = 0;
		while (written[end] != '\n') {
			end++;
		}
		// Git may have added a carriage return.
		return this.typeNamed.apply(new String(written, 0, end, StandardCharsets.UTF_8).strip())
			.decode(written, end + 1);
	}

}
