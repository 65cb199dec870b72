package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/**
 * Writes and reads the objects of one class with everything that they contain.
 * Thread-safe, as long as no other thread changes the objects.
 *
 * @param <T> the class
 */
public final class PlainObjects<T> {

	/**
	 * Version of the digest algorithm. Nodes with different versions can't compare their
	 * objects.
	 */
	public static final int DIGEST_FORM = 3;

	private final Class<T> type;

	private final Shape shape;

	private final Set<Class<?>> classes;

	private final boolean recursive;

	private PlainObjects(Class<T> type) {
		this.type = type;
		if (Modifier.isAbstract(type.getModifiers())) {
			throw new ShapeException("%s can't be instantiated. Use a concrete class".formatted(type.getName()));
		}
		Shapes shapes = new Shapes();
		this.shape = shapes.of(type);
		this.classes = shapes.classes();
		this.recursive = shapes.isRecursive();
		if (this.shape instanceof SingletonShape) {
			throw new ShapeException(
					"%s is a singleton, whose content is not stored. Make it a class with a constructor"
						.formatted(type.getSimpleName()));
		}
		if (!(this.shape instanceof ObjectShape)) {
			throw new ShapeException("%s is not a class of the application".formatted(type.getSimpleName()));
		}
	}

	/**
	 * Checks a class and everything that its objects can contain.
	 * @throws ShapeException if something could not be restored, or the first object
	 * can't be created
	 */
	public static <T> PlainObjects<T> of(Class<T> type) {
		PlainObjects<T> objects = new PlainObjects<>(type);
		objects.create();
		return objects;
	}

	/** Returns whether objects of a type are immutable, including everything in them. */
	public static boolean isValue(Type type) {
		try {
			return new Shapes().of(type).isValue();
		}
		catch (ShapeException ex) {
			return false;
		}
	}

	/**
	 * Returns the application's classes that can be reached from an object, including its
	 * own.
	 */
	public Set<Class<?>> classes() {
		return this.classes;
	}

	/** Creates an object with its constructor. */
	public T create() {
		return this.type.cast(((ObjectShape) this.shape).construct());
	}

	/** Writes an object as a single JSON value. */
	public void write(T object, JsonGenerator json) {
		References references = new References();
		this.shape.visit(object, references);
		new ShapeWriter(json, references).write(this.shape, object, null);
	}

	/**
	 * Begins to write an object that may be changed before that is finished.
	 * @param large maps in its fields, whose values are immutable or watched
	 * @param inCommand tells whether the current thread is one that changes it
	 */
	public GradualWrite begin(T object, List<Map<String, ?>> large, JsonGenerator json, BooleanSupplier inCommand) {
		if (this.recursive) {
			throw new ShapeException(
					"A %s may have cycles, so it can only be written at once".formatted(this.type.getSimpleName()));
		}
		return new GradualWrite((ObjectShape) this.shape, object, large, json, inCommand);
	}

	/**
	 * Creates an object from the JSON value at whose first token the parser is.
	 * @param dropped receives the names of stored fields that no class has any more
	 * @throws ShapeException if the value does not match the class
	 */
	public T read(JsonParser json, Set<String> dropped) {
		Object object = new ShapeReader(json, dropped).readWhole(this.shape);
		if (object == null) {
			throw new ShapeException("There is no " + this.type.getSimpleName());
		}
		return this.type.cast(object);
	}

	/**
	 * Returns a hash of everything that the object contains. It ignores the order of sets
	 * and of the keys of maps, except for maps with access order.
	 */
	public long digest(T object) {
		return new Digest().ofAll(this.shape, object);
	}

	/** Estimates the bytes that the stored fields of an object take in the heap. */
	public long heapBytes(T object) {
		return new HeapSize().ofAll(this.shape, object);
	}

	/** Returns whether objects of the type can contain others of their own type. */
	public boolean isRecursive() {
		return this.recursive;
	}

	/**
	 * Returns the digest of the object that {@link #read} would create, usually without
	 * having all of it in the heap. It may differ if one field is a view of another.
	 */
	public long digestOfStored(JsonParser json) {
		Set<String> dropped = new HashSet<>();
		return this.recursive ? digest(read(json, dropped)) : new ShapeReader(json, dropped).digestWhole(this.shape);
	}

}
