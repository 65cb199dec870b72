package io.omnipaxos.spring.internal;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.HashSet;
import java.util.Set;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * The annotations on methods of a class, which are read once. Few of an application's
 * hundreds of beans have one of this library. To search all of them for each annotation
 * would keep the compiler busy when the first requests arrive.
 */
public final class MethodAnnotations {

	private static final ClassValue<Set<Class<?>>> TYPES = new ClassValue<>() {

		@Override
		protected Set<Class<?>> computeValue(Class<?> type) {
			if (type.getName().startsWith("java.")) {
				return Set.of();
			}
			Set<Class<?>> types = new HashSet<>();
			for (Method method : ReflectionUtils.getDeclaredMethods(type)) {
				if (method.getDeclaredAnnotations().length > 0) {
					MergedAnnotations.from(method).forEach((annotation) -> types.add(annotation.getType()));
				}
			}
			if (type.getSuperclass() != null) {
				types.addAll(get(type.getSuperclass()));
			}
			for (Class<?> parent : type.getInterfaces()) {
				types.addAll(get(parent));
			}
			return Set.copyOf(types);
		}

	};

	private MethodAnnotations() {
	}

	/**
	 * Returns whether a method of a class has an annotation, also if it is inherited or
	 * part of another annotation.
	 */
	public static boolean contain(Class<?> type, Class<? extends Annotation> annotation) {
		return TYPES.get(type).contains(annotation);
	}

}
