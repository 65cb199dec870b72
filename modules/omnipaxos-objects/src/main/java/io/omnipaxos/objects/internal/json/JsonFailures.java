package io.omnipaxos.objects.internal.json;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

import io.omnipaxos.objects.internal.shape.RedactedException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.InputCoercionException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.exc.InvalidDefinitionException;
import tools.jackson.databind.exc.InvalidFormatException;
import tools.jackson.databind.exc.InvalidTypeIdException;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.PropertyBindingException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.exc.ValueInstantiationException;

/**
 * Explains Jackson's exceptions by paths and types. Its own messages quote values and the
 * keys of maps, which must not reach logs and health.
 */
public final class JsonFailures {

	/** Stands for the key of a map in a path. */
	private static final String KEY = "{}";

	private JsonFailures() {
	}

	/**
	 * Returns an exception for JSON that can't be read, without data in any message.
	 * @param expected what it should have been, with its article
	 */
	public static IllegalArgumentException unreadable(String expected, JacksonException failure) {
		return new IllegalArgumentException("Not %s: %s%s".formatted(expected, place(failure), problem(failure)),
				redacted(failure));
	}

	/**
	 * Returns a failure without data in its messages. It remains an exception of Jackson,
	 * with its kind and its path, because a codec may look at these to read an older
	 * form.
	 */
	public static JacksonException redacted(JacksonException failure) {
		Throwable cause = failure.getCause();
		return redacted(failure, (cause != null) ? RedactedException.of(cause) : null);
	}

	static JacksonException redacted(JacksonException failure, @Nullable Throwable cause) {
		if (failure instanceof JacksonIOException) {
			return failure;
		}
		JacksonException copy = sameKind(failure, problem(failure));
		if (cause != null) {
			copy.initCause(cause);
		}
		copy.setStackTrace(failure.getStackTrace());
		List<JacksonException.Reference> path = failure.getPath();
		for (int i = path.size() - 1; i >= 0; i--) {
			JacksonException.Reference step = path.get(i);
			copy.prependPath(step(step).equals(KEY) ? new JacksonException.Reference(step.from(), KEY) : step);
		}
		return copy;
	}

	private static JacksonException sameKind(JacksonException failure, String message) {
		// A parser would add its location, which may quote the source.
		JsonParser none = null;
		if (failure instanceof InvalidFormatException format) {
			return InvalidFormatException.from(none, message, format.getValue(), format.getTargetType());
		}
		if (failure instanceof UnrecognizedPropertyException unknown) {
			return new UnrecognizedPropertyException(none, message, TokenStreamLocation.NA, unknown.getReferringClass(),
					unknown.getPropertyName(), unknown.getKnownPropertyIds());
		}
		if (failure instanceof InvalidTypeIdException subtype) {
			return InvalidTypeIdException.from(none, message, subtype.getBaseType(), subtype.getTypeId());
		}
		if (failure instanceof MismatchedInputException mismatch) {
			return MismatchedInputException.from(none, mismatch.getTargetType(), message);
		}
		if (failure instanceof ValueInstantiationException refusal) {
			return ValueInstantiationException.from(none, message, refusal.getType());
		}
		if (failure instanceof InvalidDefinitionException definition) {
			return InvalidDefinitionException.from(none, message, definition.getType());
		}
		if (failure instanceof InputCoercionException range) {
			return new InputCoercionException(none, message, range.getInputType(), range.getTargetType());
		}
		if (failure instanceof StreamConstraintsException) {
			return new StreamConstraintsException(message);
		}
		return (failure instanceof StreamReadException) ? new StreamReadException(message)
				: DatabindException.from(none, message);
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
		return key ? KEY : "." + step.getPropertyName();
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
