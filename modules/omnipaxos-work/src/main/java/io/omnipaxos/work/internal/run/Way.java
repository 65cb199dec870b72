package io.omnipaxos.work.internal.run;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.state.Work;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps of earlier runs in their order, to notice a method that takes another path.
 */
public final class Way {

	private static final Logger logger = LoggerFactory.getLogger(Way.class);

	/** What is wrong if steps were {@link #missed}. */
	static final String MISSED = "The method has not come to the steps %.900s, which are done, so it can't undo them. It"
			+ " is another release, or has failed before, which is in the log. Repair that, and cancel the workflow again."
			+ " To undo only the others, retry it";

	private static final String RULE = "Its path must only depend on its argument and on results of steps. To accept the"
			+ " new path, retry it";

	private final Snapshot work;

	/** The step at each place, if the same release has run the work before. */
	private final Map<String, String> followers = new HashMap<>();

	/** Those of these steps that this run has not come to. */
	private final Set<String> expected = ConcurrentHashMap.newKeySet();

	/** The steps of earlier runs of any release that this run has not come to. */
	private final Map<String, Step> ahead = new ConcurrentHashMap<>();

	Way(Snapshot work, long code) {
		this.work = work;
		work.steps().forEach((name, step) -> {
			if (!name.equals(Work.METHOD) && !Names.isInternal(name) && !step.isAbandoned()) {
				this.ahead.put(name, step);
				if (work.code() == code && code != 0 && step.after() != null) {
					this.followers.put(step.after(), name);
					this.expected.add(name);
				}
			}
		});
	}

	/** Returns a place in or after {@link Steps#all}, which has another place itself. */
	public static @Nullable String place(@Nullable String ofAll, String part) {
		return (ofAll != null)
				? Names
					.internal(UUID.nameUUIDFromBytes((ofAll + "/" + part).getBytes(StandardCharsets.UTF_8)).toString())
				: null;
	}

	void visit(String name) {
		this.expected.remove(name);
		this.ahead.remove(name);
	}

	/** The method can't continue after a step, and so can't say how to undo it. */
	void stopAt(String name, Step step) {
		this.ahead.put(name, step);
	}

	/** Returns whether an earlier run has come further than this one. */
	boolean isPassed() {
		return this.ahead.values().stream().anyMatch((step) -> !step.isEarlyAnswer());
	}

	/** Returns whether no other release has continued from a step. */
	boolean isOwn(String name) {
		return this.followers.containsValue(name);
	}

	/**
	 * Returns what is wrong if a step that was never run comes next.
	 * @param alone whether no other branch could still come to the steps of earlier runs
	 */
	@Nullable String check(@Nullable String after, String name, boolean alone) {
		String other = this.followers.get(after);
		if (other != null && !other.equals(name)) {
			String where = "".equals(after) ? "After its beginning" : (after == null || Names.isInternal(after))
					? "In or after steps.all" : "After '%s'".formatted(after);
			return "%s, this workflow had the step '%s' before, and now '%s', which was not run. %s".formatted(where,
					other, name, RULE);
		}
		return (alone && !this.expected.isEmpty())
				? "The method has come to the step '%s', which was not run, without the steps %.900s, which it had before. %s"
					.formatted(name, new TreeSet<>(this.expected), RULE)
				: null;
	}

	/**
	 * Returns the steps that were done, and that a cancelled method has not come to, so
	 * that it can't undo them.
	 */
	Set<String> missed(StepNames called) {
		Set<String> missed = notVisited(
				(step) -> (step.kind() == Kind.RUN || step.kind() == Kind.CHILD) && step.isDone());
		called.compensations().forEach((step) -> missed.remove(step.name()));
		missed.removeAll(this.work.accepted());
		return missed;
	}

	private Set<String> notVisited(Predicate<Step> wanted) {
		Set<String> names = new TreeSet<>();
		this.ahead.forEach((name, step) -> {
			if (wanted.test(step)) {
				names.add(name);
			}
		});
		return names;
	}

	/** Returns what is wrong if the method ends here. */
	@Nullable String checkEnd() {
		Set<String> missing = notVisited((step) -> step.kind() != Kind.ANSWER);
		return missing.stream().anyMatch(this.expected::contains)
				? "The method has returned without the steps %.900s, which it had before. %s".formatted(missing, RULE)
				: null;
	}

	/** The work is done. Logs the steps that its method has no longer. */
	void logRemoved() {
		Set<String> missing = notVisited((step) -> step.kind() != Kind.ANSWER);
		if (!missing.isEmpty()) {
			logger.warn("The workflow '{}' is done. The steps {} have run for it, too, before a new release or a retry",
					this.work.label(), ForeignText.of(missing.toString()));
		}
	}

}
