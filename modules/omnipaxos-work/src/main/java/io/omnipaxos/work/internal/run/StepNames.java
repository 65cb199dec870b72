package io.omnipaxos.work.internal.run;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.work.StepAction;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.Options;
import org.jspecify.annotations.Nullable;

/** The names of the steps that a method has come to, each of which needs its own. */
public final class StepNames {

	private final Map<String, Kind> steps = new LinkedHashMap<>();

	private final Map<String, Compensation> compensations = new LinkedHashMap<>();

	/** How many messages of each name the method has waited for. */
	private final Map<String, Integer> messages = new HashMap<>();

	/** The branch that has waited for each name last. */
	private final Map<String, Scope> receivers = new HashMap<>();

	/** What {@link Steps#added} has returned for each name. */
	private final Map<String, Boolean> decisions = new HashMap<>();

	private boolean hasDeadline;

	/** Notes a deadline, and returns what is wrong with that, or {@code null}. */
	synchronized @Nullable String addDeadline() {
		boolean second = this.hasDeadline;
		this.hasDeadline = true;
		return second ? "steps.deadline was called twice. To limit a part of the method, use steps.within" : null;
	}

	synchronized @Nullable Boolean decision(String change) {
		return this.decisions.get(change);
	}

	public synchronized void decide(String change, boolean applies) {
		this.decisions.put(change, applies);
	}

	/** Adds a step, and returns what is wrong with its name, or {@code null}. */
	public synchronized @Nullable String add(String name, Kind kind) {
		return (this.steps.putIfAbsent(name, kind) != null)
				? "Two steps are called '%s'. Each needs another name: in a loop, add the element".formatted(name)
				: compare(name);
	}

	/**
	 * Adds a step for a cancelled work. It may also be one of the method, and runs once
	 * then.
	 */
	public synchronized @Nullable String addCompensation(String name, Options options, StepAction step) {
		return (this.compensations.putIfAbsent(name, new Compensation(name, options, step)) != null)
				? "Two steps for a cancelled workflow are called '%s'".formatted(name) : compare(name);
	}

	private @Nullable String compare(String name) {
		return (this.compensations.containsKey(name) && this.steps.getOrDefault(name, Kind.RUN) != Kind.RUN)
				? "The method waits for '%s', and a step for a cancelled workflow has this name, too. Rename one"
					.formatted(name)
				: null;
	}

	/** Returns what is wrong if a branch waits for the next message of a name. */
	synchronized @Nullable String checkReceiver(String name, Scope branch) {
		Scope before = this.receivers.put(name, branch);
		return (before != null && before.isConcurrentWith(branch))
				? "Two branches wait for messages called '%s', so their order is not certain. Add the element to the name"
					.formatted(name)
				: null;
	}

	/** Returns the name of the step that takes the next message of a name. */
	synchronized String nextMessage(String name) {
		return Names.ofReceipt(name, this.messages.merge(name, 1, Integer::sum));
	}

	synchronized boolean hasCompensations() {
		return !this.compensations.isEmpty();
	}

	synchronized int count() {
		return this.steps.size();
	}

	/** Returns the names of the steps in their order. */
	synchronized List<String> steps() {
		return List.copyOf(this.steps.keySet());
	}

	/** Returns the steps for a cancelled work, the last one first. */
	public synchronized List<Compensation> compensations() {
		List<Compensation> last = new ArrayList<>(this.compensations.values());
		Collections.reverse(last);
		return last;
	}

	static String otherThread(String call) {
		return "'%s' was called by another thread than the method's. To run steps at the same time, use steps.all"
			.formatted(call);
	}

	static String nested(String step, String call) {
		return "The step '%s' calls '%s', but a step can't have steps. Let the method call one after the other"
			.formatted(step, call);
	}

	static String inBranch(String call) {
		return "%s can't be called in a branch. Call it outside of steps.all, steps.first and steps.within"
			.formatted(call);
	}

	static String addedInBranch(String name) {
		return "steps.added(\"%s\") was first called in a branch. Call it before steps.all, first or within"
			.formatted(name);
	}

	/** A step for a cancelled work. */
	public record Compensation(String name, Options options, StepAction step) implements Trail.Mark {
	}

	synchronized Kind kindOf(String step) {
		return this.steps.getOrDefault(step, Kind.RUN);
	}

}
