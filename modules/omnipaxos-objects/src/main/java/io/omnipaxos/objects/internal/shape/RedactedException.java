package io.omnipaxos.objects.internal.shape;

import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.exc.JacksonIOException;

/**
 * Replaces an exception of a parser or a constructor, whose message may quote stored
 * data. It keeps the name of the class, the stack trace, and a message that is a literal
 * in the code.
 */
public final class RedactedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	/** Causes may form a cycle. */
	private static final int MAX_CAUSES = 16;

	private final Class<?> original;

	private RedactedException(Throwable original, @Nullable Throwable cause) {
		super(headline(original), cause);
		this.original = original.getClass();
		setStackTrace(original.getStackTrace());
	}

	/** Returns a failure and its causes without the messages that may quote data. */
	public static Throwable of(Throwable failure) {
		return of(failure, MAX_CAUSES);
	}

	private static Throwable of(Throwable failure, int causes) {
		if (quotesNoData(failure)) {
			return failure;
		}
		Throwable cause = failure.getCause();
		return new RedactedException(failure, (cause != null && causes > 0) ? of(cause, causes - 1) : null);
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

	/** Returns whether the original exception had this type. */
	public boolean replaces(Class<? extends Throwable> type) {
		return type.isAssignableFrom(this.original);
	}

}
