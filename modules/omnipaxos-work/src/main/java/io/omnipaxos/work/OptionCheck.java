package io.omnipaxos.work;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Finds the options of {@link Steps} that would have no effect in a run. A method may
 * keep steps with options in a variable, and use them for everything. So an option is
 * only refused if it has not applied to anything yet. Thread-safe.
 */
final class OptionCheck {

	private static final String FOR_STEPS = "steps.%s(...) has no effect on %s, because it only applies to run and onCancel."
			+ " Set it on the steps that it is meant for. To limit a wait or a child, use steps.within";

	private static final String FOR_BRANCHES = "steps.%s(...) has no effect on '%s', because it only applies to steps.all."
			+ " To limit the workflows of a method, set it in @Durable";

	private final Set<Setting> applied = new HashSet<>();

	/** Those that were set for a call to which they don't apply. */
	private final Set<Setting> doubtful = new HashSet<>();

	/**
	 * Notes a call of {@code all}, and returns the options that its branches have to use.
	 */
	synchronized List<Setting> all(Options options) {
		options.settings().stream().filter(Setting::isForBranches).forEach(this.applied::add);
		List<Setting> unused = unused(options).toList();
		this.doubtful.addAll(unused);
		return unused;
	}

	/**
	 * Notes a step, and returns what is wrong with its options, or {@code null}.
	 * @param runs whether it runs code of the application, or only waits
	 * @param ofAll what {@link #all} has returned for the calls around the step
	 */
	synchronized @Nullable String step(String name, boolean runs, Options options, List<Setting> ofAll) {
		List<Setting> own = options.settings().stream().filter((setting) -> !setting.isForBranches()).toList();
		if (runs) {
			this.applied.addAll(own);
		}
		unused(options).forEach(this.doubtful::add);
		return Stream
			.concat(ofAll.stream()
				.filter((setting) -> !own.contains(setting))
				.map((setting) -> FOR_STEPS.formatted(setting.option, "steps.all, or its step '%s'".formatted(name))),
					unused(options)
						.filter((setting) -> setting.isForBranches() ? own.isEmpty() : !ofAll.contains(setting))
						.map((setting) -> setting.isForBranches() ? FOR_BRANCHES.formatted(setting.option, name)
								: FOR_STEPS.formatted(setting.option, "'%s'".formatted(name))))
			.findFirst()
			.orElse(null);
	}

	private Stream<Setting> unused(Options options) {
		return options.settings().stream().filter((setting) -> !this.applied.contains(setting));
	}

	/**
	 * Returns the names of the options that were not refused, and have applied to
	 * nothing.
	 */
	synchronized Set<String> ignored() {
		return this.doubtful.stream()
			.filter((setting) -> !this.applied.contains(setting))
			.map((setting) -> setting.option)
			.collect(Collectors.toCollection(TreeSet::new));
	}

	/** One call that has set an option. It equals no other call. */
	static final class Setting {

		private final String option;

		private final boolean forBranches;

		Setting(String option, boolean forBranches) {
			this.option = option;
			this.forBranches = forBranches;
		}

		boolean isForBranches() {
			return this.forBranches;
		}

	}

}
