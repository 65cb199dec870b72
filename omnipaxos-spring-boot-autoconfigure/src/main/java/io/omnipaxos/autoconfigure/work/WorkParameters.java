package io.omnipaxos.autoconfigure.work;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.Inspection.Selection;
import org.jspecify.annotations.Nullable;

import org.springframework.util.StringUtils;

/**
 * Reads the parameters of the endpoint. Actuator would refuse a wrong one without saying
 * which.
 */
final class WorkParameters {

	private static final List<String> STATES = Stream
		.concat(Stream.of(State.values()).map(State::name), Stream.of(Selection.QUEUED))
		.toList();

	private WorkParameters() {
	}

	static Selection selection(@Nullable String state, @Nullable String method, @Nullable String prefix,
			@Nullable String step, @Nullable String cause) {
		return new Selection(state(state), method, StringUtils.hasLength(prefix) ? prefix : null, step, cause);
	}

	/**
	 * Returns the state of a selection, unless it has none, or selects what is queued.
	 */
	static @Nullable State stateOf(Selection selection) {
		String name = selection.state();
		return (name != null && !name.equals(Selection.QUEUED)) ? State.valueOf(name) : null;
	}

	private static @Nullable String state(@Nullable String text) {
		if (!StringUtils.hasLength(text)) {
			return null;
		}
		return STATES.stream()
			.filter(text.strip()::equalsIgnoreCase)
			.findFirst()
			.orElseThrow(() -> new Invalid("The 'state' must be one of %s, and not '%s'"
				.formatted(STATES.toString().toLowerCase(Locale.ROOT), ForeignText.of(text))));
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
