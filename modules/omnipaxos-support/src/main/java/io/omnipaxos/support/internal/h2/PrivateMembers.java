package io.omnipaxos.support.internal.h2;

import java.lang.reflect.Field;
import java.lang.reflect.Method;

/** Looks up the members that H2 does not publish. */
final class PrivateMembers {

	private PrivateMembers() {
	}

	static Field field(Class<?> owner, String name, Class<?> type) throws NoSuchFieldException {
		Field field = owner.getDeclaredField(name);
		if (field.getType() != type) {
			throw new NoSuchFieldException("%s is no %s".formatted(field, type.getSimpleName()));
		}
		field.setAccessible(true);
		return field;
	}

	static Method method(Class<?> owner, String name, Class<?>... parameters) throws NoSuchMethodException {
		Method method = owner.getDeclaredMethod(name, parameters);
		method.setAccessible(true);
		return method;
	}

}
