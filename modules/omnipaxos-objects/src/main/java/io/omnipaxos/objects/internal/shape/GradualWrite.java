package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/**
 * Writes an object as it was at one moment, although commands continue to change it. Only
 * its small fields are written at that moment. Another thread writes the entries of its
 * large maps, except those that a command wants to change, which that command writes
 * first. Objects that entries share are restored as copies.
 */
public final class GradualWrite {

	private final JsonGenerator json;

	private final BooleanSupplier inCommand;

	/** The digests of the fields, in their order. */
	private final long[] digests;

	/** A watched one is first, so that its JSON object is open from the beginning. */
	private final List<Rest> maps = new ArrayList<>();

	/** It is fair, so that a command waits for one entry at most. */
	private final Lock lock = new ReentrantLock(true);

	private References references = new References();

	private @Nullable RuntimeException failure;

	@SuppressWarnings("ReferenceEquality")
	GradualWrite(ObjectShape shape, Object object, List<Map<String, ?>> large, JsonGenerator json,
			BooleanSupplier inCommand) {
		this.json = json;
		this.inCommand = inCommand;
		this.digests = new long[shape.parts().size()];
		List<Map<String, ?>> later = large.stream()
			.filter((map) -> map.keySet().stream().allMatch(Surrogates::arePaired))
			.toList();
		// A visit does not enter what it has met before.
		later.forEach(this.references::meet);
		shape.visit(object, this.references);
		json.writeStartObject();
		int place = 0;
		for (Map.Entry<String, ObjectShape.Part> field : shape.parts().entrySet()) {
			ObjectShape.Part part = field.getValue();
			Object held = part.of(object);
			if (held instanceof Map<?, ?> map && later.stream().anyMatch((one) -> one == held)) {
				Rest rest = Rest.of(field.getKey(), place, (MapShape) part.shape(), map);
				this.digests[place] = map.size();
				this.maps.add((rest.watched() != null) ? 0 : this.maps.size(), rest);
			}
			else {
				json.writeName(Marks.escape(field.getKey()));
				new ShapeWriter(json, this.references).write(part.shape(), held, part.usual());
				this.digests[place] = part.digest(object, new Digest());
			}
			place++;
		}
		this.maps.stream().findFirst().ifPresent(this::begin);
	}

	private void begin(Rest map) {
		this.json.writeName(Marks.escape(map.name()));
		this.json.writeStartObject();
		map.watch(this);
	}

	/** Writes the rest, and returns the digest of the object. For any one thread. */
	@SuppressWarnings("ReferenceEquality")
	public long finish() {
		try {
			for (Rest map : this.maps) {
				if (map != this.maps.get(0)) {
					begin(map);
				}
				writeAll(map);
				if (this.failure != null) {
					throw this.failure;
				}
				this.json.writeEndObject();
			}
		}
		finally {
			this.maps.forEach((map) -> map.watch(null));
		}
		this.json.writeEndObject();
		this.json.close();
		long sum = this.digests.length;
		for (long digest : this.digests) {
			sum = 31 * sum + digest;
		}
		return Digest.mix(sum);
	}

	void beforeChange(Object key) {
		Rest watched = this.maps.get(0);
		if (watched.entries().containsKey(key) && this.inCommand.getAsBoolean()) {
			write(watched, key);
		}
	}

	void beforeAnyChange() {
		if (this.inCommand.getAsBoolean()) {
			writeAll(this.maps.get(0));
		}
	}

	private void writeAll(Rest map) {
		List.copyOf(map.entries().keySet()).forEach((key) -> write(map, key));
	}

	/** A failure is left to {@link #finish}, because it must not change a command. */
	private void write(Rest map, Object key) {
		this.lock.lock();
		try {
			Object value = map.entries().get(key);
			if (value != null && this.failure == null) {
				this.references = this.references.next();
				this.digests[map.place()] += map.shape()
					.writeEntry(key, value, new ShapeWriter(this.json, this.references));
			}
		}
		catch (RuntimeException ex) {
			this.failure = ex;
		}
		finally {
			// Only now, because a command changes a value that is not here without
			// waiting.
			map.entries().remove(key);
			this.lock.unlock();
		}
	}

	/**
	 * The entries of a map that are not written yet.
	 *
	 * @param name name of its field
	 * @param place position of that among the fields
	 * @param shape its shape
	 * @param entries the entries
	 * @param watched the map, if its values can change
	 */
	private record Rest(String name, int place, MapShape shape, Map<?, ?> entries, @Nullable WatchedMap<?> watched) {

		static Rest of(String name, int place, MapShape shape, Map<?, ?> map) {
			return (map instanceof WatchedMap<?> watched)
					? new Rest(name, place, shape, new ConcurrentHashMap<>(map), watched)
					: new Rest(name, place, shape, new LinkedHashMap<>(map), null);
		}

		void watch(@Nullable GradualWrite write) {
			if (this.watched != null) {
				this.watched.watch(write);
			}
		}

	}

}
