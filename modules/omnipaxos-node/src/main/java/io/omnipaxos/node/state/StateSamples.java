package io.omnipaxos.node.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntrySamples;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Checks that the classes of a state and its events can read what earlier releases have
 * stored.
 *
 * @param codec current codec
 * @param forms names of the stored fields in each sample
 * @param <T> type of the samples
 */
record StateSamples<T>(EntryCodec<T> codec, Set<Set<String>> forms) implements EntryCodec<T> {

	/**
	 * Asserts that all samples can be read. Adds the state and each event if it has a
	 * field that no sample has. Values and the order of sets are ignored.
	 */
	static <S> void check(EntrySamples samples, StateType<S> type, S state, List<Object> events) {
		String log = type.log().name();
		check(samples, log + "-state", new StoreCodec<>(type.image().store()), List.of(state));
		check(samples, log + "-events", type.eventCodec(), events);
	}

	private static <T> void check(EntrySamples samples, String directory, EntryCodec<T> codec, List<T> values) {
		StateSamples<T> known = new StateSamples<>(codec, new HashSet<>());
		samples.check(directory, known, List.of());
		for (T value : values) {
			if (!known.forms.contains(form(codec.encode(value)))) {
				samples.check(directory, known, List.of(value));
			}
		}
	}

	@Override
	public byte[] encode(T value) {
		return this.codec.encode(value);
	}

	@Override
	public T decode(byte[] written) {
		this.forms.add(form(written));
		return this.codec.decode(written);
	}

	/**
	 * Returns the name of the type, if there is one, and the paths of all names without
	 * array indexes.
	 */
	private static Set<String> form(byte[] written) {
		int json = 0;
		while (json < written.length && written[json] != '\n') {
			json++;
		}
		Set<String> names = new TreeSet<>();
		if (json < written.length) {
			names.add(new String(written, 0, json, StandardCharsets.UTF_8).strip());
		}
		else {
			json = 0;
		}
		try (JsonParser parser = StateImage.JSON.createParser(ObjectReadContext.empty(), written, json,
				written.length - json)) {
			while (parser.nextToken() != null) {
				if (parser.currentToken() == JsonToken.PROPERTY_NAME) {
					names.add(parser.streamReadContext().pathAsPointer().toString().replaceAll("/\\d+(?=/|$)", ""));
				}
			}
		}
		return names;
	}

	/**
	 * Writes a state like its snapshots do, without the additional data.
	 *
	 * @param store current store
	 * @param <S> type of the state
	 */
	private record StoreCodec<S>(StateStore<S> store) implements EntryCodec<S> {

		@Override
		public byte[] encode(S state) {
			ByteArrayOutputStream written = new ByteArrayOutputStream();
			try {
				this.store.capture(state).writeTo(written);
			}
			catch (IOException ex) {
				throw new UncheckedIOException("The state can't be written", ex);
			}
			return written.toByteArray();
		}

		@Override
		public S decode(byte[] written) {
			try {
				return this.store.restore(new ByteArrayInputStream(written));
			}
			catch (IOException ex) {
				throw new UncheckedIOException("The state can't be read", ex);
			}
		}

	}

}
