package io.omnipaxos.work.internal.state;

import java.util.Collection;
import java.util.EnumMap;
import java.util.Map;

import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the bytes of heap that the works of a table take. It is not stored, so it
 * counts all works when it is first asked, and follows their changes from then on.
 */
public final class Footprint {

	/**
	 * A finished work without its texts. It decides which works a {@link Retention}
	 * keeps, so it is part of what the commands do, and must not change.
	 */
	private static final int FINISHED = 480;

	/** A published value without its texts. It must not change either. */
	private static final int VALUE = 160;

	/** A work in progress, with its place in a queue. */
	public static final int OPEN = 720;

	private static final int STEP = 230;

	private static final int MESSAGE = 120;

	private static final int MESSAGE_KEY = 90;

	/** A usual trace, with its texts. */
	private static final int TRACE = 300;

	private static final int TRACE_FIELD = 120;

	/** The links between a child and its parent. */
	private static final int FAMILY = 400;

	/** The gate of a key, which most works don't share. */
	private static final int KEY = 400;

	private final WorkTable table;

	private final Map<Stage, Long> bytes = new EnumMap<>(Stage.class);

	private boolean counting;

	Footprint(WorkTable table) {
		this.table = table;
	}

	public long total() {
		return of(Stage.QUEUED) + of(Stage.BEGUN) + of(Stage.FINISHED);
	}

	public long ofOpen() {
		return of(Stage.QUEUED) + of(Stage.BEGUN);
	}

	public long of(Stage stage) {
		if (!this.counting) {
			this.counting = true;
			this.table.works().values().forEach(this::recount);
		}
		return this.bytes.getOrDefault(stage, 0L);
	}

	/** Counts a work that is new, or has dropped its steps. */
	void recount(Work work) {
		work.wide = false;
		work.noteText(work.argument);
		work.noteText(work.outcome);
		work.steps.values().forEach((step) -> work.noteText(step.text()));
		work.progress().values().forEach(work::noteText);
		if (work.inbox != null) {
			work.inbox.forEach((message) -> work.noteText(message.json()));
		}
		update(work);
	}

	/** Follows a change of a work, in a time that does not depend on its steps. */
	void update(Work work) {
		if (this.counting) {
			remove(work);
			work.stage = stageOf(work);
			work.bytes = (work.wide ? 2 : 1) * work.length + VALUE * work.progress().size()
					+ ((work.parent != null) ? FAMILY : 0) + (work.isFinished() ? FINISHED : partsOf(work));
			this.bytes.merge(work.stage, (long) work.bytes, Long::sum);
		}
	}

	void remove(Work work) {
		this.bytes.merge(work.stage, (long) -work.bytes, Long::sum);
	}

	private static Stage stageOf(Work work) {
		if (work.isFinished()) {
			return Stage.FINISHED;
		}
		return (work.steps.isEmpty() && work.parent == null) ? Stage.QUEUED : Stage.BEGUN;
	}

	private static int partsOf(Work work) {
		return OPEN + STEP * work.steps.size() + MESSAGE * sizeOf(work.inbox)
				+ MESSAGE_KEY * (sizeOf(work.messageKeys) + sizeOf(work.earlierMessageKeys)) + ofTrace(work.trace)
				+ ((work.limitKey != null) ? KEY : 0);
	}

	/** A finished work has no trace, so no command depends on this. */
	public static int ofTrace(@Nullable Map<String, String> trace) {
		return (trace != null) ? Math.max(TRACE, TRACE_FIELD * trace.size() + ofTexts(trace)) : 0;
	}

	private static int ofTexts(Map<String, String> trace) {
		int bytes = 0;
		for (Map.Entry<String, String> field : trace.entrySet()) {
			bytes += ofText(field.getKey()) + ofText(field.getValue());
		}
		return bytes;
	}

	/** Returns the bytes of the characters in the argument and the trace of a start. */
	public static long ofTexts(Start start) {
		return (long) ofText(start.argument()) + ((start.trace() != null) ? ofTexts(start.trace()) : 0);
	}

	public static int ofText(@Nullable String text) {
		return (text != null) ? (isWide(text) ? 2 : 1) * text.length() : 0;
	}

	private static int sizeOf(@Nullable Collection<?> parts) {
		return (parts != null) ? parts.size() : 0;
	}

	/** Returns about what a copy of a work keeps in the heap. */
	static long ofCopy(Work work) {
		return (work.wide ? 2L : 1L) * work.length + partsOf(work);
	}

	/** Returns about what a start adds. */
	public static long ofNew(Start start) {
		return ofNew(start.argument()) + ofTrace(start.trace());
	}

	/** Returns about what a message with a value adds, or a start with that text. */
	public static long ofNew(String json) {
		return OPEN + (long) ofText(json);
	}

	/** One character beyond Latin-1 makes the JVM use two bytes for each of a text. */
	static boolean isWide(String text) {
		for (int i = 0; i < text.length(); i++) {
			if (text.charAt(i) > 0xff) {
				return true;
			}
		}
		return false;
	}

	public enum Stage {

		/** Has only what its callers have passed. */
		QUEUED,

		/** Has steps, or is a child. */
		BEGUN,

		FINISHED

	}

}
