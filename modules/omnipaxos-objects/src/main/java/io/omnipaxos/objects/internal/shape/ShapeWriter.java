package io.omnipaxos.objects.internal.shape;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Writes objects with their metadata. */
record ShapeWriter(JsonGenerator json, References references) {

	/**
	 * Writes an object.
	 * @param usual default type, whose name is not written
	 */
	void write(Shape shape, @Nullable Object object, @Nullable Object usual) {
		if (object == null) {
			this.json.writeNull();
			return;
		}
		Integer id = shape.isValue() ? null : this.references.written(object);
		if (id != null && id < 0) {
			this.json.writeStartObject();
			this.json.writeNumberProperty(Marks.REFERENCE, -id);
			this.json.writeEndObject();
			return;
		}
		Marks marks = (id != null) ? new Marks(id, null) : Marks.NONE;
		shape.write(object, this,
				(shape instanceof Kinds kinds) ? marks.withType(kinds.unusual(object, usual)) : marks);
	}

	/** Starts a JSON object for the members of an object. */
	void beginObject(Marks marks) {
		this.json.writeStartObject();
		writeMarks(marks);
	}

	/** Starts a value that is not a JSON object and so can't contain its own metadata. */
	void beginValue(Marks marks) {
		if (!marks.isEmpty()) {
			beginObject(marks);
			this.json.writeName(Marks.VALUE);
		}
	}

	void endValue(Marks marks) {
		if (!marks.isEmpty()) {
			this.json.writeEndObject();
		}
	}

	private void writeMarks(Marks marks) {
		if (marks.id() != null) {
			this.json.writeNumberProperty(Marks.ID, marks.id());
		}
		if (marks.type() != null) {
			this.json.writeStringProperty(Marks.TYPE, marks.type());
		}
	}

	/** A shape whose objects may have different types. */
	interface Kinds {

		/**
		 * Returns the name of an object's type, or {@code null} if it is the default one.
		 */
		@Nullable String unusual(Object object, @Nullable Object usual);

	}

}
