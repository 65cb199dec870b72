package io.omnipaxos.objects.internal.json;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.deser.DeserializationProblemHandler;

/**
 * Finds an enum constant by its name if no constant is written as that text. The constant
 * may have had no separate text when it was stored.
 */
final class ConstantsByName extends DeserializationProblemHandler {

	@Override
	public Object handleWeirdStringValue(DeserializationContext ctxt, Class<?> target, String value, String failure)
			throws JacksonException {
		return named(target, value);
	}

	@Override
	public Object handleWeirdKey(DeserializationContext ctxt, Class<?> target, String key, String failure)
			throws JacksonException {
		return named(target, key);
	}

	private static Object named(Class<?> type, String name) {
		Object @Nullable [] constants = type.getEnumConstants();
		if (constants != null) {
			for (Object constant : constants) {
				if (((Enum<?>) constant).name().equals(name)) {
					return constant;
				}
			}
		}
		return NOT_HANDLED;
	}

}
