package io.omnipaxos.node.state;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;

import io.omnipaxos.node.state.internal.LargeMaps;
import io.omnipaxos.objects.internal.json.JsonFailures;
import io.omnipaxos.objects.internal.shape.GradualWrite;
import io.omnipaxos.objects.internal.shape.PlainObjects;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;

/**
 * Stores plain objects, as JSON by the names of their fields.
 *
 * @param <S> type of the state
 */
final class PlainStore<S> implements StateStore<S> {

	private final PlainObjects<S> objects;

	PlainStore(Class<S> type) {
		this.objects = PlainObjects.of(type);
		checkFirst();
	}

	/** The content of an initial state is known now, and may not be restorable. */
	private void checkFirst() {
		S first = create();
		ByteArrayOutputStream written = new ByteArrayOutputStream();
		try {
			capture(first).writeTo(written);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("Nothing fails in memory", ex);
		}
		S back = restore(new ByteArrayInputStream(written.toByteArray()));
		if (this.objects.digest(first) != this.objects.digest(back)) {
			throw new IllegalArgumentException(
					"%s can't be restored as its constructor creates it".formatted(first.getClass().getSimpleName()));
		}
	}

	Set<Class<?>> classes() {
		return this.objects.classes();
	}

	@Override
	public S create() {
		return this.objects.create();
	}

	@Override
	public Capture capture(S state) {
		return (out) -> {
			try (JsonGenerator json = StateImage.JSON.createGenerator(ObjectWriteContext.empty(), out)) {
				this.objects.write(state, json);
			}
		};
	}

	/** Begins to write a state that has {@link LargeMaps}. */
	GradualWrite begin(S state, OutputStream out, BooleanSupplier inCommand) {
		return this.objects.begin(state, ((LargeMaps) state).largeMaps(),
				StateImage.JSON.createGenerator(ObjectWriteContext.empty(), out), inCommand);
	}

	@Override
	public S restore(InputStream in) {
		return restore(in, new HashSet<>());
	}

	/**
	 * Restores a state.
	 * @param dropped receives the names of stored fields that are unknown here
	 */
	S restore(InputStream in, Set<String> dropped) {
		try (JsonParser json = StateImage.JSON.createParser(ObjectReadContext.empty(), in)) {
			json.nextToken();
			return this.objects.read(json, dropped);
		}
		catch (JacksonException ex) {
			throw JsonFailures.unreadable("the snapshot of a state", ex);
		}
	}

	@Override
	public OptionalLong digest(S state) {
		return OptionalLong.of(this.objects.digest(state));
	}

	long heapBytes(S state) {
		return this.objects.heapBytes(state);
	}

	boolean isRecursive() {
		return this.objects.isRecursive();
	}

	long digestOfStored(InputStream in) {
		try (JsonParser json = StateImage.JSON.createParser(ObjectReadContext.empty(), in)) {
			json.nextToken();
			return this.objects.digestOfStored(json);
		}
	}

}
