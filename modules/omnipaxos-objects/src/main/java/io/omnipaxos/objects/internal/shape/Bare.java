package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

/**
 * Creates an object without calling its constructor, because an argument of the
 * constructor refers back to the object. Such cycles arise when commands change lists and
 * fields later. Java's own serialization creates objects in the same way.
 */
final class Bare {

	private Bare() {
	}

	static Object make(Class<?> type) {
		try {
			// Called by reflection, because not every JDK has this class, and compilers
			// hide it.
			Class<?> factory = Class.forName("sun.reflect.ReflectionFactory");
			Constructor<?> constructor = (Constructor<?>) factory
				.getMethod("newConstructorForSerialization", Class.class, Constructor.class)
				.invoke(factory.getMethod("getReflectionFactory").invoke(null), type,
						Object.class.getDeclaredConstructor());
			return constructor.newInstance();
		}
		catch (ReflectiveOperationException ex) {
			throw new ShapeException(
					("A %s refers to itself through an argument of its constructor. Add a constructor without"
							+ " parameters, or run with the JDK's module jdk.unsupported")
						.formatted(type.getSimpleName()),
					ex);
		}
	}

	/** Copies all fields from the object that the constructor has created. */
	static void copy(Object made, Object bare) {
		for (Class<?> owner = made.getClass(); owner != Object.class; owner = owner.getSuperclass()) {
			for (Field field : owner.getDeclaredFields()) {
				if (!Modifier.isStatic(field.getModifiers())) {
					try {
						field.setAccessible(true);
						field.set(bare, field.get(made));
					}
					catch (IllegalAccessException ex) {
						throw new ShapeException("Can't set " + field, ex);
					}
				}
			}
		}
	}

}
