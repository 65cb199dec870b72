package io.omnipaxos.objects.internal.json;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;

/**
 * The components, enum constants and subtypes that values of a type can contain. Each has
 * a name with its path, such as {@code order.lines.status.PAID}. Finds which of them a
 * value contains, and whether this version of the type still has a name that another
 * version has used. Thread-safe.
 */
public final class Vocabulary {

	/** Number that a component contributes if it is present. */
	private static final int THERE = 1;

	/** JSON of an object without components. */
	private static final String NOTHING = "{}";

	private final JsonMapper mapper = LogMapper.WITHOUT_COMPUTED;

	private final TypeNames names = new TypeNames(this.mapper);

	private final JavaType type;

	private final Place root;

	private final Map<Class<?>, Form> forms = new ConcurrentHashMap<>();

	/**
	 * Creates the vocabulary of a type.
	 * @param name first part of all names
	 */
	public Vocabulary(String name, Type type) {
		this.type = this.mapper.constructType(type);
		this.root = new Place(name, null);
	}

	/**
	 * Adds the names of everything that a value contains. Absent components are ignored.
	 * @return whether no value of the type can contain more
	 */
	public boolean collect(Object value, Set<String> names) {
		names.add(this.root.name);
		visit(value, this.root, new Listener() {

			@Override
			public boolean knowsPlain(Place place) {
				return names.contains(place.name);
			}

			@Override
			public void component(Place place, boolean silent) {
				if (!silent) {
					names.add(place.name);
				}
			}

			@Override
			public void choice(Place place, String choice) {
				names.add(place.below(choice).name);
			}

			@Override
			public void value(Place place, Object value) {
				// The name contains the path, but not the value.
			}

		});
		Form form = this.forms.get(value.getClass());
		return form != null && (form.subtype() == null || this.type.isFinal()) && form.isFlat()
				&& form.components().stream().noneMatch((component) -> component.isSilent(component.of(value)));
	}

	/**
	 * Returns the names of the components in a value, each with a hash of its content.
	 * The order of elements does not matter.
	 */
	public SortedMap<String, Integer> parts(Object value) {
		SortedMap<String, Integer> parts = new TreeMap<>();
		visit(value, this.root, new Listener() {

			@Override
			public void component(Place place, boolean silent) {
				parts.merge(place.name, THERE, Integer::sum);
			}

			@Override
			public void choice(Place place, String choice) {
				value(place, choice);
			}

			@Override
			public void value(Place place, Object value) {
				String text = Likeness.isOfTheJdk(value.getClass()) ? value.toString() : json(value);
				if (place != Vocabulary.this.root || !text.equals(NOTHING)) {
					parts.merge(place.name, part(text) - THERE, Integer::sum);
				}
			}

		});
		return parts;
	}

	/** Returns the hash of a component that contains only a text. */
	private static int part(String text) {
		return 31 * text.hashCode() + 7 + THERE;
	}

	private String json(Object value) {
		try {
			return this.mapper.writeValueAsString(value);
		}
		catch (JacksonException ex) {
			// As above, only the presence of the component is known.
			return "";
		}
	}

	private void visit(@Nullable Object value, Place place, Listener listener) {
		if (value instanceof Optional<?> optional) {
			visit(optional.orElse(null), place, listener);
		}
		else if (value instanceof Collection<?> elements) {
			elements.forEach((element) -> visit(element, place, listener));
		}
		else if (value instanceof Map<?, ?> map) {
			map.forEach((key, content) -> {
				visit(key, place, listener);
				visit(content, place, listener);
			});
		}
		else if (value instanceof Object[] elements) {
			Arrays.stream(elements).forEach((element) -> visit(element, place, listener));
		}
		else if (value != null && (Likeness.isOfTheJdk(value.getClass()) || value.getClass().isArray())) {
			listener.value(place, value);
		}
		else if (value instanceof Enum<?> constant) {
			listener.choice(place, constant.name());
		}
		else if (value != null) {
			visitComponents(value, place, listener);
		}
	}

	private void visitComponents(Object value, Place place, Listener listener) {
		Form form = this.forms.computeIfAbsent(value.getClass(), (type) -> formOf(value));
		Place own = place;
		if (form.subtype() != null) {
			listener.choice(place, form.subtype());
			own = place.below(form.subtype());
		}
		if (form.components().isEmpty()) {
			listener.value(own, value);
		}
		own = own.of(value.getClass());
		for (Component component : form.components()) {
			Place there = own.below(component.name());
			Object content = (component.isPlain() && listener.knowsPlain(there)) ? null : component.of(value);
			if (content != null) {
				listener.component(there, component.isSilent(content));
				visit(content, there, listener);
			}
		}
	}

	/** Returns a form without names if the class has its own format, such as a text. */
	private Form formOf(Object value) {
		try {
			return findForm(value);
		}
		catch (JacksonException ex) {
			// An annotation at the component that refers to it defines the format.
			return new Form(null, List.of());
		}
	}

	private Form findForm(Object value) {
		Class<?> type = value.getClass();
		SerializationContext writing = this.mapper._serializationContext();
		List<Component> components = new ArrayList<>();
		// Objects with ids may contain references to themselves.
		if (writing.findValueSerializer(type) instanceof BeanSerializerBase written && !written.usesObjectId()) {
			written.properties().forEachRemaining((component) -> {
				if (component instanceof BeanPropertyWriter readable) {
					components.add(Component.of(readable));
				}
			});
		}
		return new Form(this.names.subtypeOf(type, value, type), components);
	}

	/**
	 * Returns whether this version of the type has what a name stands for, possibly under
	 * another name.
	 * @param name name without the first part for the type itself
	 */
	public boolean knows(String name) {
		return this.names.lead(this.type, name);
	}

	/**
	 * The names that values of a class contribute.
	 *
	 * @param subtype name of the class among the subtypes of its parent, or {@code null}
	 * @param components components of its values
	 * @param isFlat whether only the presence of the components matters
	 */
	private record Form(@Nullable String subtype, List<Component> components, boolean isFlat) {

		Form(@Nullable String subtype, List<Component> components) {
			this(subtype, components, components.stream().allMatch(Component::isPlain));
		}

	}

	/**
	 * A component of a class.
	 *
	 * @param name name with which it is written
	 * @param accessor reads its value
	 * @param absent value that it gets if it was not written, besides {@code null}
	 * @param isPlain whether its values have no names
	 */
	private record Component(String name, BeanPropertyWriter accessor, @Nullable Object absent, boolean isPlain) {

		static Component of(BeanPropertyWriter accessor) {
			Class<?> type = accessor.getType().getRawClass();
			return new Component(accessor.getName(), accessor,
					type.isPrimitive() ? Array.get(Array.newInstance(type, 1), 0) : null,
					type.isPrimitive() || TypeSurvey.SCALARS.contains(type) || Number.class.isAssignableFrom(type));
		}

		/** Returns whether a value is the same as that of an absent component. */
		boolean isSilent(@Nullable Object value) {
			return value == null || value.equals(this.absent);
		}

		/**
		 * Returns the component's value in an object, or {@code null} if it is absent.
		 */
		@Nullable Object of(Object object) {
			try {
				Object value = this.accessor.get(object);
				return (value instanceof Optional<?> optional && optional.isEmpty()) ? null : value;
			}
			catch (Exception ex) {
				// The getter worked when the value was written, so the value is applied
				// nevertheless.
				return null;
			}
		}

	}

	/** Receives the content of a value. */
	private interface Listener {

		/** Returns whether a component without names in it need not be read. */
		default boolean knowsPlain(Place place) {
			return false;
		}

		/**
		 * A component is present.
		 * @param silent whether its value is the same as if it were absent
		 */
		void component(Place place, boolean silent);

		/** An enum constant or an object of a subtype is present. */
		void choice(Place place, String choice);

		/** A value without components is present. */
		void value(Place place, Object value);

	}

	/**
	 * A position in the type. It caches the names, because they are needed repeatedly.
	 */
	private static final class Place {

		private final String name;

		private final @Nullable Place outer;

		private final Map<String, Place> inner = new ConcurrentHashMap<>();

		private volatile @Nullable Class<?> type;

		Place(String name, @Nullable Place outer) {
			this.name = name;
			this.outer = outer;
		}

		Place below(String part) {
			Place known = this.inner.get(part);
			return (known != null) ? known
					: this.inner.computeIfAbsent(part, (missing) -> new Place(this.name + "." + missing, this));
		}

		/**
		 * Returns the position for the components of a class. If objects of the class
		 * contain others of the same class, this is the outermost one, as there would
		 * otherwise be names for every depth. This does not apply where the inner objects
		 * may have other subtypes.
		 */
		Place of(Class<?> type) {
			if (this.type != type && type.getTypeParameters().length == 0) {
				for (Place place = this; place != null; place = place.outer) {
					if (place.type == type) {
						return place;
					}
				}
				this.type = type;
			}
			return this;
		}

	}

}
