package io.omnipaxos.work.internal.run;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.method.Options.Setting;
import io.omnipaxos.work.internal.run.StepRules.Call;
import io.omnipaxos.work.internal.run.StepRules.Verb;
import org.jspecify.annotations.Nullable;

/**
 * Finds the options of {@link Steps} that would have no effect in a run. A method may
 * keep steps with options in a variable, and use them for everything. So an option is
 * only refused at its first call, and only if a reader would expect it to apply there.
 * Thread-safe.
 */
final class OptionCheck {

	private static final String NO_EFFECT = "steps.%s(...) has no effect on %s, because it only applies to run and onCancel."
			+ " Set it on the steps that it is meant for. To limit a wait or a child, use steps.within";

	private final Set<Setting> seen = new HashSet<>();

	private final Set<Setting> applied = new HashSet<>();

	/**
	 * Notes a call of {@code all}, and returns the options that its branches have to use.
	 */
	synchronized List<Setting> all(Options options) {
		options.settings().stream().filter(Setting::isForBranches).forEach(this.applied::add);
		return see(options).stream().filter((setting) -> !setting.isForBranches()).toList();
	}

	/**
	 * Notes another call, and returns what is wrong with its options, or {@code null}.
	 */
	synchronized @Nullable String enter(Call call, Options options, Scope scope) {
		List<Setting> fresh = see(options);
		if (call.verb() == Verb.RUN || call.verb() == Verb.ON_CANCEL) {
			options.settings().stream().filter((setting) -> !setting.isForBranches()).forEach(this.applied::add);
		}
		if (call.verb() == Verb.RUN) {
			return refuse(scope.promised().filter((setting) -> !options.settings().contains(setting)),
					"steps.all, or its step '" + call.name() + "'");
		}
		return refuse(fresh.stream().filter((setting) -> call.misleading().contains(setting.option())),
				"'" + call.name() + "'");
	}

	/** Returns the options that no earlier call had. */
	private List<Setting> see(Options options) {
		List<Setting> fresh = options.settings().stream().filter((setting) -> !this.seen.contains(setting)).toList();
		this.seen.addAll(fresh);
		return fresh;
	}

	private static @Nullable String refuse(Stream<Setting> misleading, String call) {
		return misleading.findFirst().map((setting) -> NO_EFFECT.formatted(setting.option(), call)).orElse(null);
	}

	/**
	 * Returns the names of the options that were not refused, and have applied to
	 * nothing.
	 */
	synchronized Set<String> ignored() {
		return this.seen.stream()
			.filter((setting) -> !this.applied.contains(setting))
			.map(Setting::option)
			.collect(Collectors.toCollection(TreeSet::new));
	}

}
