package io.omnipaxos.objects.internal.shape;

import org.jspecify.annotations.Nullable;

/**
 * Metadata of a stored object, in members whose names begin with a dollar sign. Other
 * names that begin with one get a second one in front.
 *
 * @param id number by which other places refer to the object, or {@code null} if there
 * are none
 * @param type type of the object, or {@code null} if it is the default one
 */
record Marks(@Nullable Integer id, @Nullable String type) {

	static final String ID = "$id";

	static final String REFERENCE = "$ref";

	static final String TYPE = "$type";

	static final String VALUE = "$value";

	static final Marks NONE = new Marks(null, null);

	Marks withType(@Nullable String other) {
		return (other != null) ? new Marks(this.id, other) : this;
	}

	boolean isEmpty() {
		return this.id == null && this.type == null;
	}

	static boolean isMark(String name) {
		return name.startsWith("$") && !name.startsWith("$$");
	}

	static String escape(String name) {
		return name.startsWith("$") ? "$" + name : name;
	}

	static String unescape(String name) {
		return name.startsWith("$") ? name.substring(1) : name;
	}

}
