package io.omnipaxos.objects.internal.json;

import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.omnipaxos.objects.internal.shape.RedactedException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.PropertyBindingException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Explains Jackson's exceptions by paths and types. Its own messages quote values and the
 * keys of maps, which must not reach logs and health.
 */
public final class JsonFailures {

	private JsonFailures() {
	}

	/**
	 * Returns an exception for JSON that can't be read, without data in any message.
	 * @param expected what it should have been, with its article
	 */
	public static IllegalArgumentException unreadable(String expected, JacksonException failure) {
		return new IllegalArgumentException("Not %s: %s%s".formatted(expected, place(failure), problem(failure)),
				RedactedException.of(failure));
	}

	/**
	 * Returns a prefix such as {@code at 'lines[2].prices{}', }, unless it is the root.
	 */
	static String place(JacksonException failure) {
		String path = failure.getPath().stream().map(JsonFailures::step).collect(Collectors.joining());
		return path.isEmpty() ? "" : "at '%s', ".formatted(path.startsWith(".") ? path.substring(1) : path);
	}

	private static String step(JacksonException.Reference step) {
		if (step.getPropertyName() == null) {
			return "[" + step.getIndex() + "]";
		}
		Object owner = step.from();
		Class<?> type = (owner instanceof Class<?> named) ? named : (owner != null) ? owner.getClass() : Map.class;
		boolean key = Map.class.isAssignableFrom(type) || Map.Entry.class.isAssignableFrom(type);
		return key ? "{}" : "." + step.getPropertyName();
	}

	private static String problem(JacksonException failure) {
		if (failure instanceof RenameGuard.RenamedException || failure instanceof InvalidDefinitionException
				|| failure instanceof StreamConstraintsException || failure instanceof JacksonIOException) {
			// These are about classes, limits and streams.
			return failure.getOriginalMessage();
		}
		if (failure instanceof PropertyBindingException unknown) {
			return "%s has no component \"%s\"".formatted(unknown.getReferringClass().getSimpleName(),
					unknown.getPropertyName());
		}
		if (failure instanceof InvalidTypeIdException subtype) {
			return (subtype.getTypeId() != null) ? "the subtype '%s' is unknown".formatted(subtype.getTypeId())
					: "the name of the subtype is missing";
		}
		if (failure instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null) {
			return expected(mismatch.getTargetType());
		}
		if (failure instanceof InputCoercionException range) {
			return expected(range.getTargetType());
		}
		if (failure instanceof StreamReadException) {
			return "the JSON is malformed";
		}
		String thrown = RedactedException.describe(Objects.requireNonNullElse(failure.getCause(), failure));
		return (failure instanceof ValueInstantiationException refusal)
				? "the constructor of %s threw %s".formatted(refusal.getType().toCanonical(), thrown) : thrown;
	}

	private static String expected(Class<?> type) {
		return (type.isEnum() ? "the value is no constant of " : "the value is missing, or does not fit the type ")
				+ type.getTypeName();
	}

}
