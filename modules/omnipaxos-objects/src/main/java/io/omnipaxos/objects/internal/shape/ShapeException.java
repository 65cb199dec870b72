package io.omnipaxos.objects.internal.shape;

/**
 * A type or an object can't be stored and restored. The message names the place in the
 * data, and how to fix it.
 */
public final class ShapeException extends IllegalArgumentException {

	private static final long serialVersionUID = 1L;

	/** Whether the message already contains the place. */
	private boolean placed;

	ShapeException(String message) {
		super(message);
	}

	ShapeException(String message, Throwable cause) {
		super(message, cause);
	}

	/**
	 * Returns an exception with the name of the field in its message, unless an inner
	 * field was named already.
	 */
	ShapeException in(String field) {
		if (this.placed) {
			return this;
		}
		ShapeException there = new ShapeException("%s: %s".formatted(field, getMessage()), this);
		there.placed = true;
		return there;
	}

}
