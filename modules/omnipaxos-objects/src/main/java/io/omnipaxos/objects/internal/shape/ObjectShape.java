package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * A class, stored as the names and values of its fields. Its constructor creates the
 * object, which initialises everything that is not stored, and then the fields are set.
 */
final class ObjectShape extends Shape {

	private final Class<?> type;

	private final Constructing constructing;

	/**
	 * Constructor that takes the final fields, if {@link #constructing} has no
	 * parameters.
	 */
	private @Nullable Constructing withFinals;

	/**
	 * A new object from the constructor, or {@code null} if the constructor has
	 * parameters.
	 */
	private final @Nullable Object fresh;

	private final Map<String, Part> parts = new LinkedHashMap<>();

	/** The fields that refer to other objects. */
	private final List<Part> references = new ArrayList<>();

	/** Bytes of an object in the heap, without those others. */
	private long ownBytes = HeapSize.HEADER;

	private boolean recursive;

	private boolean value;

	/**
	 * Creates a shape.
	 * @param only the object, if the class is a singleton
	 */
	ObjectShape(Class<?> type, Constructing constructing, @Nullable Constructing withFinals, @Nullable Object only) {
		this.type = type;
		this.constructing = constructing;
		this.withFinals = withFinals;
		this.fresh = (only == null && constructing.needsNothing()) ? constructing.construct(Map.of()) : only;
	}

	void add(Field field, Shape shape) {
		Object usual = get(field, this.fresh);
		if (Container.hasOrderOfItsOwn(usual) && !Modifier.isFinal(field.getModifiers())) {
			throw new ShapeException(("%s.%s: its comparator can't be stored, and a command could replace the"
					+ " collection. Make the field final")
				.formatted(this.type.getSimpleName(), field.getName()));
		}
		boolean elsewhere = usual != null && !shape.isValue()
				&& this.parts.values().stream().anyMatch((part) -> part.usual() == usual);
		this.parts.put(field.getName(),
				new Part(field, shape, elsewhere ? null : usual, !field.isAnnotationPresent(NotCompared.class)));
	}

	/** Returns the fields by their names. */
	Map<String, Part> parts() {
		return this.parts;
	}

	/** Records that objects of this type may refer to others of the same type. */
	void recursive() {
		this.recursive = true;
	}

	/** Called when the shapes of all fields are known. */
	void complete() {
		for (Part part : this.parts.values()) {
			this.ownBytes += HeapSize.ofSlot(part.field().getType());
			if (!part.field().getType().isPrimitive()) {
				this.references.add(part);
			}
		}
		if (!this.parts.values().stream().allMatch((part) -> part.shape().isValue())) {
			// A constructor may modify a list that it receives, or return its own.
			this.withFinals = null;
		}
		this.value = this.type.isRecord() && !this.recursive
				&& this.parts.values().stream().allMatch((part) -> part.shape().isValue());
	}

	/** Creates an object with the initial values of its constructor. */
	Object construct() {
		if (this.fresh == null) {
			throw new ShapeException("A %s needs a constructor without parameters (it may be private)"
				.formatted(this.type.getSimpleName()));
		}
		return this.constructing.construct(Map.of());
	}

	@Override
	boolean isValue() {
		return this.value;
	}

	@Override
	void visit(Object object, References references) {
		boolean counted = !this.type.isRecord() || this.recursive;
		if (this.value || counted && !references.meet(object)) {
			return;
		}
		boolean record = counted && this.type.isRecord();
		if (record) {
			references.open(object);
		}
		for (Part part : this.parts.values()) {
			Object held = part.shape().isValue() ? null : part.of(object);
			if (held != null) {
				part.shape().visit(held, references);
			}
		}
		if (record) {
			references.close(object);
		}
	}

	@Override
	void write(Object object, ShapeWriter out, Marks marks) {
		if (object.getClass() != this.type) {
			throw new ShapeException("Found a %s where a %s is declared. Make %2$s sealed, so that both are known"
				.formatted(object.getClass().getName(), this.type.getSimpleName()));
		}
		out.beginObject(marks);
		boolean sparse = object instanceof Sparse own && own.isSparse();
		this.parts.forEach((name, part) -> {
			if (sparse && Objects.equals(part.of(object), part.of(Objects.requireNonNull(this.fresh)))) {
				return;
			}
			out.json().writeName(Marks.escape(name));
			try {
				out.write(part.shape(), part.of(object), part.usual());
			}
			catch (ShapeException ex) {
				throw ex.in(this.type.getSimpleName() + "." + name);
			}
		});
		out.json().writeEndObject();
	}

	@Override
	Object read(ShapeReader in, Marks marks, @Nullable Object existing) {
		boolean madeFirst = this.constructing.needsNothing();
		Object object = null;
		if (madeFirst) {
			object = (existing != null && existing.getClass() == this.type) ? existing
					: this.constructing.construct(Map.of());
			in.made(marks, object);
			in.beginFields(object);
		}
		else {
			in.begin(marks, this.type);
			in.beginKeeping();
		}
		int early = in.early();
		Map<String, @Nullable Object> held = readParts(in, object);
		if (object == null) {
			in.endKeeping();
			object = in.complete(marks, this.constructing.construct(held));
		}
		else if (this.withFinals != null && existing == null && in.early() == early) {
			// There are no references to the object yet.
			in.endFields(object);
			object = remade(this.withFinals, object, held);
			in.made(marks, object);
		}
		if (!this.type.isRecord()) {
			fill(object, held, in, in.early() == early);
		}
		in.endFields(object);
		if (object instanceof Sparse sparse) {
			sparse.compact();
		}
		return object;
	}

	/**
	 * Returns an object whose constructor received the final fields, instead of changing
	 * them later. Returns the first object if the constructor refuses the values, because
	 * the object was not created in that way.
	 * @param object object from the other constructor, for the fields that are not stored
	 */
	private Object remade(Constructing withFinals, Object object, Map<String, @Nullable Object> held) {
		Map<String, @Nullable Object> all = new HashMap<>(held);
		this.parts.forEach((name, part) -> {
			if (!held.containsKey(name)) {
				all.put(name, part.of(object));
			}
		});
		try {
			return withFinals.construct(all);
		}
		catch (ShapeException ex) {
			return object;
		}
	}

	/** Reads the field at whose name the parser is, and discards its value. */
	void readPart(ShapeReader in) {
		Part part = this.parts.get(Marks.unescape(in.json().currentName()));
		in.json().nextToken();
		if (part != null) {
			in.read(part.shape(), null);
		}
		else {
			in.json().skipChildren();
		}
	}

	/**
	 * Reads the stored fields. An unknown field was removed from the class, or belongs to
	 * a newer version. But if the class also has a field that is not stored, this may be
	 * the same field under a new name. Its value would be lost, so the object is refused.
	 */
	private Map<String, @Nullable Object> readParts(ShapeReader in, @Nullable Object object) {
		Map<String, @Nullable Object> held = new LinkedHashMap<>();
		List<String> unknown = new ArrayList<>();
		while (in.json().currentToken() == JsonToken.PROPERTY_NAME) {
			String name = Marks.unescape(in.json().currentName());
			in.json().nextToken();
			Part part = this.parts.get(name);
			if (part != null) {
				try {
					held.put(name, in.read(part.shape(), part.existing(object)));
				}
				catch (ShapeException ex) {
					throw ex.in(this.type.getSimpleName() + "." + name);
				}
			}
			else {
				unknown.add(name);
				in.dropped(this.type.getSimpleName() + "." + name);
				in.json().skipChildren();
			}
			in.json().nextToken();
		}
		if (!unknown.isEmpty() && held.size() < this.parts.size() && !(object instanceof Sparse)) {
			List<String> added = new ArrayList<>(this.parts.keySet());
			added.removeAll(held.keySet());
			throw new ShapeException(("The stored %s has the fields %s, which the class lacks, and the class has %s,"
					+ " which are not stored. Don't rename fields of stored data. To replace a field, add the new one,"
					+ " move the data with a command, and remove the old field in a later release")
				.formatted(this.type.getSimpleName(), unknown, added));
		}
		return held;
	}

	/**
	 * Sets the fields.
	 * @param complete whether their values are completely read
	 */
	private void fill(Object object, Map<String, @Nullable Object> held, ShapeReader in, boolean complete) {
		held.forEach((name, value) -> {
			Part part = Objects.requireNonNull(this.parts.get(name));
			Object current = part.of(object);
			boolean same = (part.shape().isValue()) ? Objects.deepEquals(current, value) : current == value;
			if (!same) {
				if (current == null || value == null || !Unchangeable.isWrapper(current)) {
					part.set(object, value);
				}
				else if (!complete || !part.shape().holdsTheSame(current, value)) {
					part.set(object, value);
					// Keeps a view that the constructor has created of another field, if
					// it
					// has the same content.
					in.atEnd(() -> {
						if (part.shape().holdsTheSame(current, value)) {
							part.set(object, current);
						}
					});
				}
			}
		});
	}

	@Override
	long digest(Object object, Digest digest) {
		if (!this.recursive) {
			return digestParts(object, digest);
		}
		digest.later(this, object);
		long sum = 1;
		for (Part part : this.parts.values()) {
			sum = part.shape().isValue() ? 31 * sum + part.digest(object, digest) : sum;
		}
		return Digest.mix(sum);
	}

	long digestParts(Object object, Digest digest) {
		long sum = this.parts.size();
		for (Part part : this.parts.values()) {
			sum = 31 * sum + part.digest(object, digest);
		}
		return Digest.mix(sum);
	}

	@Override
	long heapBytes(Object object, HeapSize size) {
		if (this.recursive) {
			size.later(() -> heapBytesOfParts(object, size));
		}
		return HeapSize.aligned(this.ownBytes) + (this.recursive ? 0 : heapBytesOfParts(object, size));
	}

	private long heapBytesOfParts(Object object, HeapSize size) {
		long sum = 0;
		for (Part part : this.references) {
			sum += size.of(part.shape(), part.of(object));
		}
		return sum;
	}

	private static @Nullable Object get(Field field, @Nullable Object object) {
		try {
			return (object != null) ? field.get(object) : null;
		}
		catch (IllegalAccessException ex) {
			throw new ShapeException("Can't read " + field, ex);
		}
	}

	/**
	 * A field.
	 *
	 * @param field the field
	 * @param shape shape of its values
	 * @param usual value that the constructor sets in every object, or {@code null}
	 * @param compared whether it counts in digests
	 */
	record Part(Field field, Shape shape, @Nullable Object usual, boolean compared) {

		long digest(Object object, Digest digest) {
			return this.compared ? digest.of(this.shape, of(object)) : 0;
		}

		@Nullable Object of(Object object) {
			return get(this.field, object);
		}

		/**
		 * Returns the value that the constructor has set, to be filled. Returns
		 * {@code null} if the constructor sets the same value in every object, as that
		 * must not be changed.
		 */
		@Nullable Object existing(@Nullable Object object) {
			Object there = (this.usual != null) ? get(this.field, object) : null;
			if (there == null || there != this.usual) {
				return there;
			}
			return (there instanceof Collection || there instanceof Map) ? Container.another(there) : null;
		}

		void set(Object object, @Nullable Object value) {
			try {
				this.field.set(object, value);
			}
			catch (IllegalAccessException | IllegalArgumentException ex) {
				throw new ShapeException("Can't set %s to its stored value: %s".formatted(this.field, ex.getMessage()),
						ex);
			}
		}

	}

}
