package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand.Call;
import io.omnipaxos.work.internal.state.RunCommand.Drop;
import io.omnipaxos.work.internal.state.RunCommand.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The steps that leave their method until a time, a value or the end of a child has come.
 */
record Waits(Journal journal) {

	private static final String UNREADABLE = "The message waits for a release that can read it. To replace it,"
			+ " answer '%s' with another value. %s";

	private static final Logger logger = LoggerFactory.getLogger(Waits.class);

	/** Returns a sleep once it is over. */
	Step sleep(String name, Duration time) {
		return await(this.journal.current(name), name, Kind.SLEEP, time);
	}

	/** Returns a step once it is done. */
	private Step await(Branch current, String name, Kind kind, @Nullable Duration time) {
		Step known = this.journal.enter(current, name, kind);
		String after = current.pass(name);
		if (known != null && known.isDone()) {
			return known;
		}
		if (known == null || (known.millis() == Step.NEVER && time != null)) {
			this.journal.begin(current, name, after, known);
			known = Step.waiting(kind, after, time);
			this.journal.store(current, name, known);
		}
		return this.journal.waiting.await(current, name, known);
	}

	/** Returns the answer once there is one, or nothing once the time has come. */
	@Nullable Object answer(String name, Type type, @Nullable Duration time) {
		Branch current = this.journal.current(name);
		this.journal.host.awaits(this.journal.work.method(), name, type);
		String json = await(current, name, Kind.ANSWER, time).text();
		try {
			return this.journal.dropped.read(type, json, false);
		}
		catch (IllegalArgumentException ex) {
			if (time != null && isUnused(name) && hasTimedOut(current, name, time)) {
				drop(current, name, Objects.requireNonNull(json), ex);
				Step left = this.journal.reload(current, name);
				return this.journal.read(current, type, (left != null) ? left.text() : json, false);
			}
			throw this.journal.postpone(current, name, Failure.of(ex).reason());
		}
	}

	/**
	 * Returns whether no earlier run may have acted on a value that this one can't read.
	 */
	private boolean isUnused(String name) {
		return !this.journal.isCancelling() && (this.journal.way.isOwn(name) || !this.journal.way.isPassed());
	}

	/**
	 * An answer that can't be read stays until it is replaced, or a release can read it.
	 * Meanwhile another step keeps the time.
	 */
	private boolean hasTimedOut(Branch current, String name, Duration time) {
		String timer = Names.ofTimer(name);
		Step known = this.journal.work.steps().get(timer);
		if (known == null) {
			this.journal.store(current, timer, Step.timer(time));
		}
		return known != null && known.isDone();
	}

	private void drop(Branch current, String name, String json, IllegalArgumentException reason) {
		this.journal.tell(current, new Drop(this.journal.work.id(), this.journal.turn, name, json));
		logger.warn("The workflow '{}' ignores a value for '{}', because it has the wrong type: {}",
				this.journal.work.label(), ForeignText.of(name), ForeignText.of(Failure.of(reason).reason()));
	}

	/** Returns the next message once there is one, or nothing once the time has come. */
	@Nullable Object message(String topic, Type type, @Nullable Duration time) {
		Branch current = this.journal.current(topic);
		this.journal.host.awaits(this.journal.work.method(), topic, type);
		String name = this.journal.names.nextMessage(topic);
		Step known = this.journal.enter(current, name, Kind.MESSAGE);
		String after = current.pass(name);
		Step step = (known != null) ? known : receive(current, name, Step.waiting(Kind.MESSAGE, after, time));
		current.stoppable.complete(null);
		if (step == null) {
			throw Journal.pause(current, topic);
		}
		if (step.isWaiting()) {
			step = this.journal.waiting.await(current, name, step);
		}
		try {
			return this.journal.dropped.read(type, step.text(), false);
		}
		catch (IllegalArgumentException ex) {
			String reason = Failure.of(ex).reason();
			if (known != null && !isUnused(name)) {
				throw this.journal.postpone(current, null, reason);
			}
			this.journal.host.awaits(this.journal.work.method(), name, type);
			throw this.journal.postpone(current, name, UNREADABLE.formatted(name, reason));
		}
	}

	private @Nullable Step receive(Branch current, String name, Step waiting) {
		this.journal.begin(current, name, waiting.after(), null);
		try {
			this.journal.tell(current, new Receive(this.journal.storing(name, waiting)));
		}
		catch (WorkRefusedException ex) {
			throw Journal.unstorable(current, name, ex);
		}
		return this.journal.reload(current, name);
	}

	/** Returns the result of a child once it is done. */
	@Nullable Object call(String name, BeanMethod method, Object argument, Class<?> type) {
		Branch current = this.journal.current(name);
		Type exact = method.exact(type);
		this.journal.values().check(exact);
		Step known = this.journal.enter(current, name, Kind.CHILD);
		String after = current.pass(name);
		if (known == null) {
			known = Step.waiting(Kind.CHILD, after, null);
			start(current, name, known, method, argument);
		}
		Step step = known.isWaiting() ? this.journal.waiting.await(current, name, known) : known;
		if (step.lacksRoomForResult()) {
			throw current.leave(Why.FAILED,
					"The child '%s' is done, but the workflow has no room for the result. Cancel the workflow"
						.formatted(name));
		}
		if (!step.isDone()) {
			throw new StepFailedException(name, String.valueOf(step.text()));
		}
		try {
			return this.journal.read(current, exact, step.text(), exact.equals(method.resultType()));
		}
		catch (Unwind unreadable) {
			this.journal.way.stopAt(name, step);
			throw unreadable;
		}
	}

	private void start(Branch current, String name, Step waiting, BeanMethod method, Object argument) {
		String json = method.argument(this.journal.values(), argument);
		this.journal.dropped.beforeStoring(current, method.argumentType());
		this.journal.begin(current, name, waiting.after(), null);
		this.journal.pace(current);
		try {
			String child = this.journal.work.childId(name);
			this.journal.tell(current, child,
					new Call(this.journal.storing(name, waiting), child, method.name(), json));
			this.journal.work.steps().put(name, waiting);
		}
		catch (WorkRefusedException | IllegalArgumentException ex) {
			throw current.leave(Why.FAILED, "The child '%s' can't be started: %s".formatted(name, ex.getMessage()));
		}
	}

	/** Returns whether no earlier run had passed the first call with this name. */
	boolean added(String name) {
		Branch current = this.journal.current(name);
		Boolean known = this.journal.names.decision(name);
		if (known != null) {
			return known;
		}
		boolean applies = decide(current, name);
		this.journal.names.decide(name, applies);
		return applies;
	}

	private boolean decide(Branch current, String name) {
		Map<String, Step> stored = this.journal.work.steps();
		if (stored.containsKey(Names.ofPassed(name))) {
			return false;
		}
		if (stored.containsKey(Names.ofAdded(name))) {
			return true;
		}
		if (this.journal.isCancelling()) {
			return false;
		}
		boolean applies = !this.journal.way.isPassed();
		this.journal.checkTurn(current);
		this.journal.store(current, applies ? Names.ofAdded(name) : Names.ofPassed(name), Step.decision());
		return applies;
	}

}
