package io.omnipaxos.node.state;

import org.jspecify.annotations.Nullable;

/** What a command answered. */
sealed interface Answer {

	/** Returns the number of stored characters, or zero if it is small. */
	default int length() {
		return 0;
	}

	/** Returns a replacement for a result that can't be stored. */
	static Answer unknown(String reason) {
		return new StoredException(AnswerUnknownException.class.getName(),
				"The command was applied, but its result is no longer known: " + reason);
	}

	/** An immutable value. */
	record Given(@Nullable Object value) implements Answer {

		static final Given NOTHING = new Given(null);

	}

	/** An exception and its message. */
	record Thrown(Exception exception, @Nullable String message) implements Answer {

		static Thrown of(Exception exception) {
			try {
				return new Thrown(exception, exception.getMessage());
			}
			catch (RuntimeException ex) {
				// Some exceptions create their message on demand, which may fail for the
				// caller as well.
				String message = "%s, whose message is not available: %s".formatted(exception.getClass().getName(), ex);
				return new Thrown(new CommandFailedException(message), message);
			}
		}

		/** Returns the exception without stack trace and cause. */
		StoredException stored() {
			return new StoredException(this.exception.getClass().getName(), this.message);
		}

	}

	/** A value in its stored form. */
	record Stored(String json) implements Answer {

		@Override
		public int length() {
			return this.json.length();
		}

	}

	/** An exception in its stored form: the name of its class, and its message. */
	record StoredException(String type, @Nullable String message) implements Answer {

		@Override
		public int length() {
			return (this.message != null) ? this.message.length() : 0;
		}

	}

}
