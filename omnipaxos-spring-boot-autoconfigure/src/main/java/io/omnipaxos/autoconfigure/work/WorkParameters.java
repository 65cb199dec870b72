package io.omnipaxos.autoconfigure.work;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Stream;

import io.omnipaxos.node.wire.ForeignText;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection.Selection;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Reads the parameters of the endpoint. Actuator would refuse a wrong one without saying
 * which.
 */
final class WorkParameters {

	private WorkParameters() {
	}

	static Selection selection(@Nullable State state, @Nullable String method, @Nullable String prefix,
			@Nullable String step, @Nullable String cause) {
		return new Selection((state != null) ? state.name() : null, method,
				StringUtils.hasLength(prefix) ? prefix : null, step, cause);
	}

	static @Nullable State state(@Nullable String text) {
		if (!StringUtils.hasLength(text)) {
			return null;
		}
		return Stream.of(State.values())
			.filter((state) -> state.name().equalsIgnoreCase(text.strip()))
			.findFirst()
			.orElseThrow(() -> new Invalid("The 'state' must be one of %s, and not '%s'"
				.formatted(Arrays.toString(State.values()).toLowerCase(Locale.ROOT), ForeignText.of(text))));
	}

	static @Nullable Integer number(String name, @Nullable String text, int least, int most) {
		if (!StringUtils.hasLength(text)) {
			return null;
		}
		int number = text.strip().matches("\\d{1,9}") ? Integer.parseInt(text.strip()) : -1;
		if (number < least || number > most) {
			throw new Invalid("The '%s' must be %s to %s".formatted(name, least, most));
		}
		return number;
	}

	/** A parameter is wrong. The message is for the client. */
	static final class Invalid extends RuntimeException {

		private static final long serialVersionUID = 1L;

		Invalid(String message) {
			super(message);
		}

	}

}
