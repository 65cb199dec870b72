package io.omnipaxos.work;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The method of all works of a {@link Family}, written as the manual says. Each makes a
 * booking, and returns it with those of its children, separated by spaces.
 *
 * @param booking what this work books
 * @param change how its release differs from the first one
 * @param unlucky decides whether a step fails, or a result is long
 * @param effects gets the effect of the running step
 */
record Trip(String booking, Change change, BooleanSupplier unlucky, Consumer<Effect> effects) {

	static final String METHOD = "trip";

	/** A work has room for one long result, but not for two. */
	static final int ROOM = 10_000;

	@Durable(name = METHOD)
	String plan(Integer generations, Steps steps) {
		steps.attempts(1).onCancel("release", (key) -> giveBack(this.booking));
		steps.attempts(1).run("book", (key) -> {
			this.effects.accept(new Effect(false, this.booking));
			mayFail();
		});
		String parts = (generations == 0) ? ""
				: String.join(" ", steps.all(this.change.parts, (part) -> part(part, generations - 1, steps)));
		steps.attempts(1).run("confirm", (key) -> mayFail());
		return this.booking + " " + parts + " ".repeat(this.unlucky.getAsBoolean() ? ROOM / 2 : 0);
	}

	@Durable(name = METHOD, undoOn = StepFailedException.class)
	String planAsSaga(Integer generations, Steps steps) {
		return plan(generations, steps);
	}

	/** The hotel has an alternative. */
	private String part(String name, int generations, Steps steps) {
		try {
			return call(name, generations, steps);
		}
		catch (StepFailedException ex) {
			if (!name.equals("hotel")) {
				throw ex;
			}
			return call("hostel", 0, steps);
		}
	}

	private String call(String name, int generations, Steps steps) {
		if (name.equals("flight") && this.change == Change.OTHER_KIND) {
			return steps.run(name, String.class, (key) -> "");
		}
		Class<?> type = (name.equals("flight") && this.change == Change.OTHER_TYPE) ? Long.class : String.class;
		String bookings = steps.call(name, METHOD, generations, type).toString().strip();
		steps.attempts(1).onCancel("release " + name, (key) -> giveBack(bookings));
		return bookings;
	}

	private void giveBack(String bookings) {
		mayFail();
		this.effects.accept(new Effect(true, bookings));
	}

	private void mayFail() {
		if (this.unlucky.getAsBoolean()) {
			throw new IllegalStateException("Out of order");
		}
	}

	/** Bookings that a step makes or undoes. */
	record Effect(boolean undoes, String bookings) {
	}

	/** What a release does to the calls of the method. */
	enum Change {

		NONE("hotel", "flight"), REORDERED("flight", "hotel"), REMOVED("hotel"), RENAMED("hotel", "train"),
		OTHER_TYPE("hotel", "flight"), OTHER_KIND("hotel", "flight");

		@SuppressWarnings("ImmutableEnumChecker")
		private final List<String> parts;

		Change(String... parts) {
			this.parts = List.of(parts);
		}

	}

}
