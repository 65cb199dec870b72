package io.omnipaxos.work.internal.state;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.objects.internal.shape.NotCompared;
import io.omnipaxos.objects.internal.shape.Sparse;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.Footprint.Stage;
import org.jspecify.annotations.Nullable;

/** A work as it is stored. Its steps are removed once it has ended. */
public final class Work implements Sparse, Cloneable {

	/** Stands for the method itself, if a release can't read what is stored. */
	public static final String METHOD = "";

	/** Stands for no worker: their numbers begin at zero. */
	public static final long NONE = -1;

	/** Leaves two more starts, in which no other suspect runs on the same node. */
	private static final int SUSPICIOUS_STARTS = 2;

	/** A work that restarts recognizes at least so many of its latest messages. */
	private static final int KEPT_MESSAGE_KEYS = 1000;

	public String method = "";

	/** As JSON. */
	public String argument = "";

	/** Makes the keys of its steps unique. */
	public String key = "";

	/** Identifies the trace in which it was started, or {@code null}. */
	public @Nullable Map<String, String> trace;

	public Map<String, Step> steps = new TreeMap<>();

	/**
	 * How often each step was started that has not ended. It is only counted after a node
	 * has gone that was running this work, and {@code null} before.
	 */
	public @Nullable Map<String, Integer> starts;

	public State state = State.RUNNING;

	/** When it came to this state. */
	public long since;

	/** When it was started, or {@code null} if an older release has applied that. */
	@NotCompared
	public @Nullable Long started;

	/** When it gets {@link Stuck}. Unlike its state, that outlasts failed attempts. */
	@NotCompared
	public @Nullable Long stuckSince;

	/** Since when it could run, or zero if it waits, or its run has stored a step. */
	@NotCompared
	public long queuedSince;

	/**
	 * Its number in the {@link MethodQueue}, which it keeps until it waits for something
	 * else or ends. Otherwise, and below format level 8, it is {@code null}.
	 */
	public @Nullable Long place;

	/** Number of the worker that has it. */
	public long worker = NONE;

	/** Number of the worker where a step has failed last, or {@link #NONE}. */
	public long failedAt = NONE;

	/**
	 * Number of the run. What another run reports is ignored.
	 */
	public long turn;

	/** Checksum of the class that has run it last, or zero. */
	public long code;

	/** A step that the run waits for may have been woken since it began. */
	boolean woken;

	public boolean cancelling;

	/** Its result as JSON, or why it failed. */
	public @Nullable String outcome;

	/**
	 * The steps at which it failed, which are run again when it is retried. Of a
	 * cancelled work, those that it can't undo, which a retry accepts.
	 */
	public Set<String> failedSteps = new TreeSet<>();

	/** Characters that are stored of it. */
	public int length;

	/** The step that has started it, if it is a child. */
	public @Nullable Parent parent;

	/**
	 * Ids of its children that are not undone, and whose results it has not got, or
	 * {@code null} if it never had any.
	 */
	@Nullable Set<String> children;

	/** How many children each step has started, or {@code null} if it never had any. */
	@Nullable Map<String, Integer> calls;

	/** Messages that no step has taken yet, or {@code null} if there never were any. */
	public @Nullable List<Message> inbox;

	/**
	 * The keys of all its messages, or {@code null} if there never were any. The state
	 * only keeps the latest request ids, and a work may wait for months.
	 */
	public @Nullable Set<String> messageKeys;

	/** The keys of the messages before these, once it has restarted with many. */
	@Nullable Set<String> earlierMessageKeys;

	/** The {@link Message#arrival} of its latest message. */
	@NotCompared
	public long lastArrival;

	/** Those of the messages that its steps have taken, by step, or {@code null}. */
	@NotCompared
	@Nullable Map<String, Long> arrivals;

	/** How often it has restarted. */
	public int round;

	/** What it has published, as JSON by name, or {@code null} if nothing. */
	@Nullable Map<String, String> progress;

	/** When it is cancelled, in milliseconds, or {@code null}. */
	public @Nullable Long deadline;

	/** The length of that deadline, or zero if an older release has applied it. */
	@NotCompared
	long deadlineMillis;

	/** The key whose place it has or waits for, if its method has a limit for keys. */
	public @Nullable String limitKey;

	/**
	 * Its place in the {@link Backlog} of its method, or {@code null} if it is in none.
	 */
	public @Nullable Long position;

	/** Index of the last command that has changed it while the table had an archive. */
	long changed;

	/** Whether it is finished, and only its row has its result and its progress. */
	public boolean stub;

	/** Whether its values were erased after its end. */
	public boolean erased;

	/** Whether this node has applied a second cancellation. No command reads it. */
	public transient boolean cancelledAgain;

	/** Whether one of its texts takes two bytes for a character. */
	public transient boolean wide;

	/** What the {@link Footprint} has counted for it, and where. */
	public transient int bytes;

	transient Stage stage = Stage.QUEUED;

	static Work of(String method, String argument, @Nullable Map<String, String> trace, Applied at) {
		Work work = new Work();
		work.method = method;
		work.argument = argument;
		work.trace = trace;
		work.started = at.time().toEpochMilli();
		work.key = Long.toHexString(at.token()) + "-" + Long.toHexString(at.seed());
		return work;
	}

	/** Returns a copy that later commands don't change. */
	Work copy() {
		try {
			Work copy = (Work) clone();
			copy.steps = new TreeMap<>(this.steps);
			copy.failedSteps = new TreeSet<>(this.failedSteps);
			copy.starts = copyOf(this.starts, TreeMap::new);
			copy.children = copyOf(this.children, TreeSet::new);
			copy.calls = copyOf(this.calls, TreeMap::new);
			copy.inbox = copyOf(this.inbox, ArrayList::new);
			copy.messageKeys = copyOf(this.messageKeys, TreeSet::new);
			copy.earlierMessageKeys = copyOf(this.earlierMessageKeys, TreeSet::new);
			copy.arrivals = copyOf(this.arrivals, TreeMap::new);
			copy.progress = copyOf(this.progress, TreeMap::new);
			return copy;
		}
		catch (CloneNotSupportedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static <T> @Nullable T copyOf(@Nullable T part, UnaryOperator<T> copy) {
		return (part != null) ? copy.apply(part) : null;
	}

	/**
	 * Returns a number that rises with each change of a work that can have a row, and is
	 * higher for the next work with its id.
	 */
	public long revision() {
		return Math.max(this.turn, this.changed);
	}

	/** Returns whether it could run if it had the place of its key. */
	public boolean waitsForKey() {
		return this.queuedSince != 0 && this.limitKey != null && this.worker == NONE && this.place == null
				&& this.position == null;
	}

	/** Returns when its next timer fires, or {@link Step#NEVER}. */
	public long due() {
		String next = next();
		return Math.min((next != null) ? step(next).end() : Step.NEVER,
				(this.deadline != null && !this.cancelling) ? this.deadline : Step.NEVER);
	}

	/** Returns the milliseconds that its deadline has allowed, if it has one. */
	public long lengthOfDeadline() {
		return (this.deadlineMillis > 0) ? this.deadlineMillis : Objects.requireNonNullElse(this.deadline, Step.NEVER)
				- Objects.requireNonNullElse(this.started, this.since);
	}

	/**
	 * Returns the key for the next child of a step. It does not depend on the place in
	 * the log, because a work from a backup starts its children again.
	 */
	String nextChildKey(String step) {
		if (this.calls == null) {
			this.calls = new TreeMap<>();
		}
		String call = roundKey() + " " + this.calls.merge(step, 1, Integer::sum) + " " + step;
		return UUID.nameUUIDFromBytes(call.getBytes(StandardCharsets.UTF_8)).toString();
	}

	/** Returns a step that is known to be there. */
	public Step step(String name) {
		return Objects.requireNonNull(this.steps.get(name), name);
	}

	public String roundKey() {
		return Names.ofRound(this.key, this.round);
	}

	/** Returns the id of the child of one of its steps. */
	public String childId(String id, String step) {
		return Names.ofChild(Names.ofRound(id, this.round), step);
	}

	public Map<String, String> progress() {
		return (this.progress != null) ? this.progress : Map.of();
	}

	int lengthOfProgress() {
		return progress().entrySet()
			.stream()
			.mapToInt((value) -> value.getKey().length() + value.getValue().length())
			.sum();
	}

	int lengthOfMessages() {
		return Stream.ofNullable(this.inbox).flatMap(List::stream).mapToInt(Message::length).sum()
				+ allMessageKeys().flatMap(Set::stream).mapToInt(String::length).sum();
	}

	public boolean hasGotMessage(String messageKey) {
		return allMessageKeys().anyMatch((keys) -> keys.contains(messageKey));
	}

	private Stream<Set<String>> allMessageKeys() {
		return Stream.concat(Stream.ofNullable(this.messageKeys), Stream.ofNullable(this.earlierMessageKeys));
	}

	/** Returns its inbox, to add a message. */
	public List<Message> openInbox() {
		if (this.inbox == null) {
			this.inbox = new ArrayList<>();
		}
		return this.inbox;
	}

	/** Returns a message that arrives now, which is given in milliseconds. */
	public Message newMessage(String name, String json, long now) {
		return new Message(name, json, Math.max(TimeUnit.MILLISECONDS.toMicros(now), this.lastArrival + 1));
	}

	/** Keeps the arrival of a message that a step has taken. */
	public void taken(String step, Message message) {
		if (this.arrivals == null) {
			this.arrivals = new TreeMap<>();
		}
		this.arrivals.put(step, message.arrival());
	}

	public long arrival(String step) {
		return (this.arrivals != null) ? this.arrivals.getOrDefault(step, 0L) : 0;
	}

	/** Returns whether its method has stored a step. */
	public boolean hasBegun() {
		return this.steps.entrySet()
			.stream()
			.anyMatch((step) -> !step.getKey().equals(METHOD) && !step.getValue().isEarlyAnswer());
	}

	/**
	 * Returns whether it is due, and only waits for its first run. After a crash, it may
	 * have run without a trace.
	 */
	public boolean awaitsFirstRun(long now) {
		return this.state == State.WAITING && !this.cancelling && this.starts == null && this.round == 0
				&& !isDelayed(now)
				&& this.steps.entrySet()
					.stream()
					.allMatch((step) -> step.getKey().equals(JobDelay.NAME) || step.getValue().isEarlyAnswer());
	}

	/**
	 * Returns whether it is a job whose time has not come. Such a job may be in a
	 * backlog.
	 */
	public boolean isDelayed(long now) {
		Step delay = this.steps.get(JobDelay.NAME);
		return delay != null && delay.isWaiting() && delay.end() > now;
	}

	/** Forgets what its method has done, when it ends or restarts. */
	void clearRound(Applied at) {
		this.steps.clear();
		this.trace = null;
		this.failedSteps.clear();
		this.children = null;
		this.calls = null;
		this.arrivals = null;
		if (this.deadline != null) {
			at.cancelLater(Names.ofDeadline(this.key));
			this.deadline = null;
			this.deadlineMillis = 0;
		}
	}

	/** Keeps only its outcome, and what it has published. */
	void finish(Applied at) {
		clearRound(at);
		this.argument = "";
		this.inbox = null;
		this.messageKeys = null;
		this.earlierMessageKeys = null;
		compact();
	}

	@Override
	public boolean isSparse() {
		return isFinished();
	}

	@Override
	public void compact() {
		this.method = this.method.intern();
		if (isFinished()) {
			this.steps = Collections.emptyMap();
			this.failedSteps = Collections.emptySet();
		}
	}

	/** A child that has ended is only finished once its parent has the result. */
	public boolean isFinished() {
		return hasEnded() && this.argument.isEmpty();
	}

	/** Notes a text that it stores, for its {@link Footprint}. */
	void noteText(@Nullable String text) {
		this.wide = this.wide || (text != null && Footprint.isWide(text));
	}

	public void restart(String nextArgument, Applied at) {
		clearRound(at);
		this.round++;
		this.argument = nextArgument;
		this.starts = null;
		if (this.messageKeys != null && this.messageKeys.size() >= KEPT_MESSAGE_KEYS) {
			this.earlierMessageKeys = this.messageKeys;
			this.messageKeys = null;
		}
	}

	public Set<String> children() {
		return (this.children != null) ? this.children : Set.of();
	}

	/** Returns whether the method waits because it can't read an answer or a message. */
	public boolean isUnreadable(String answer) {
		return wasUnreadable(answer) && step(METHOD).isWaiting();
	}

	/** The same, also while the method tries again, or after it has succeeded. */
	public boolean wasUnreadable(String answer) {
		Step method = this.steps.get(METHOD);
		return method != null && answer.equals(method.unreadable());
	}

	/** Returns how many messages of each name no step has taken. */
	Map<String, Long> unread() {
		return (this.inbox == null) ? Map.of() : this.inbox.stream()
			.collect(Collectors.groupingBy(Message::name, TreeMap::new, Collectors.counting()));
	}

	/** Returns whether it has been interrupted so often that it may crash its nodes. */
	public boolean isSuspect() {
		Step crashes = this.steps.get(Names.CRASHES);
		// That count includes the first crash, which the starts leave out.
		return (crashes != null && crashes.attempts() > SUSPICIOUS_STARTS) || (this.starts != null
				&& this.starts.values().stream().anyMatch((count) -> count >= SUSPICIOUS_STARTS));
	}

	/** Another release may have another order of steps. */
	void runBy(long release) {
		if (this.code != release) {
			this.steps.replaceAll((name, step) -> step.unordered());
			this.code = release;
		}
	}

	public void change(State next, Applied at) {
		this.state = next;
		this.since = at.time().toEpochMilli();
		if (next == State.STUCK) {
			this.stuckSince = Stuck.since(this);
		}
		else if (this.stuckSince != null && (next == State.FAILED || hasEnded() || !repeatsOften())) {
			this.stuckSince = null;
		}
	}

	private boolean repeatsOften() {
		return this.steps.entrySet()
			.stream()
			.anyMatch((step) -> step.getValue().hasFailedOften() && !Names.isInternal(step.getKey()));
	}

	public boolean hasEnded() {
		return this.state == State.DONE || this.state == State.CANCELLED;
	}

	/** The node of this work has gone. Maybe one of the steps has crashed it. */
	void interrupted() {
		if (this.starts == null) {
			this.starts = new TreeMap<>();
		}
	}

	/** A step that was started has come to an end, and so the run has come further. */
	void ended(String step) {
		if (this.starts != null) {
			this.starts.remove(step);
			this.starts.remove(METHOD);
		}
	}

	/** Returns whether it waits at a step that keeps failing. */
	boolean keepsFailing() {
		return waiting().anyMatch((step) -> step.getValue().keepsFailing());
	}

	/** Returns whether it waits at a step that has failed. */
	public boolean waitsAfterFailure() {
		return waiting().anyMatch((step) -> step.getValue().attempts() > 0);
	}

	/** Returns the name of the step that is due first, or {@code null}. */
	public @Nullable String next() {
		return waiting().filter((step) -> step.getValue().millis() != Step.NEVER)
			.min(Comparator.comparingLong((step) -> step.getValue().end()))
			.map(Map.Entry::getKey)
			.orElse(null);
	}

	/** A cancelled work only waits for attempts to undo it. */
	public Stream<Map.Entry<String, Step>> waiting() {
		return this.steps.entrySet()
			.stream()
			.filter((step) -> step.getValue().phase() == Phase.WAITING
					&& (!this.cancelling || step.getValue().kind() == Kind.RUN));
	}

	/**
	 * The step of another work that waits for this one.
	 *
	 * @param key key of that work, whose id may be used again
	 */
	public record Parent(String id, String key, String step) {
	}

	/**
	 * A message that no step has taken yet.
	 *
	 * @param arrival when it was stored, in microseconds, and always after the previous
	 * one. It is zero if an older release has applied that
	 */
	public record Message(String name, String json, @NotCompared long arrival) {

		int length() {
			return this.name.length() + this.json.length();
		}

	}

}
