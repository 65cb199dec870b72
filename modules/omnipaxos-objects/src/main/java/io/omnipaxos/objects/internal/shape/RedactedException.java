package io.omnipaxos.objects.internal.shape;

import java.lang.reflect.Constructor;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Replaces an exception of a parser or a constructor, whose message may quote stored
 * data, if its own class takes no other message. It keeps the name of the class, the
 * stack trace, and a message that is a literal in the code.
 */
public final class RedactedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Causes may form a cycle. */
	private static final int MAX_CAUSES = 16;

	private static final String HIDDEN = "the message is hidden, because it may quote data";

	private RedactedException(Throwable original, @Nullable Throwable cause) {
		super(headline(original), cause);
	}

	/** Returns a failure and its causes without the messages that may quote data. */
	public static Throwable of(Throwable failure) {
		return of(failure, MAX_CAUSES);
	}

	@SuppressWarnings("ReferenceEquality")
	private static Throwable of(Throwable failure, int causes) {
		if (quotesNoData(failure)) {
			return failure;
		}
		Throwable cause = (failure.getCause() != null && causes > 0) ? of(failure.getCause(), causes - 1) : null;
		String message = failure.getMessage();
		boolean harmless = message == null || isLiteral(message);
		if (harmless && cause == failure.getCause() && failure.getSuppressed().length == 0) {
			return failure;
		}
		Throwable copy = copy(failure, harmless ? message : HIDDEN, cause);
		copy.setStackTrace(failure.getStackTrace());
		return copy;
	}

	/** Applications and their rules for retries tell causes apart by their classes. */
	private static Throwable copy(Throwable failure, @Nullable String message, @Nullable Throwable cause) {
		try {
			Constructor<? extends Throwable> constructor = failure.getClass().getDeclaredConstructor(String.class);
			constructor.trySetAccessible();
			Throwable copy = constructor.newInstance(message);
			return (cause != null) ? copy.initCause(cause) : copy;
		}
		catch (ReflectiveOperationException | IllegalStateException ex) {
			return new RedactedException(failure, cause);
		}
	}

	/** Callers look for these among the causes, for example to detect a full heap. */
	private static boolean quotesNoData(Throwable failure) {
		return failure instanceof VirtualMachineError || failure instanceof LinkageError
				|| failure instanceof JacksonIOException || failure.getClass().getName().startsWith("io.omnipaxos.");
	}

	/**
	 * Returns the class of a failure, and the code outside the JDK that has caused it.
	 */
	public static String describe(Throwable failure) {
		if (quotesNoData(failure)) {
			return failure.toString();
		}
		return headline(failure) + Stream.of(failure.getStackTrace())
			.filter((frame) -> !"java.base".equals(frame.getModuleName()))
			.findFirst()
			.map((frame) -> " at " + frame)
			.orElse("");
	}

	private static String headline(Throwable failure) {
		String message = failure.getMessage();
		return failure.getClass().getName() + ((message != null && isLiteral(message)) ? ": " + message : "");
	}

	/** The JVM interns literals, but no text that was put together with data. */
	@SuppressWarnings("ReferenceEquality")
	private static boolean isLiteral(String message) {
		return new String(message).intern() == message;
	}

}
