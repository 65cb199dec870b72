package io.omnipaxos.work.internal.state;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.data.Step.Phase;
import io.omnipaxos.work.internal.state.Work.Parent;
import org.jspecify.annotations.Nullable;

/**
 * What passes between works and their children in the {@link WorkTable}. Either a parent
 * gets the result of its child, and its method undoes that, or the child is undone by its
 * own steps when the parent ends.
 */
public final class Children {

	private Children() {
	}

	/** Returns the parent of a work, unless that was forgotten. */
	public static @Nullable Work parent(WorkTable table, Work child) {
		Parent link = child.parent;
		Work parent = (link != null) ? table.works().get(link.id()) : null;
		return (link != null && parent != null && parent.key.equals(link.key())) ? parent : null;
	}

	/**
	 * Returns the works whose cancellation includes a work, beginning with its parent.
	 */
	public static List<String> ancestors(WorkTable table, String id) {
		List<String> ancestors = new ArrayList<>();
		String child = id;
		Work above = parent(table, table.work(child));
		while (above != null && !above.hasEnded() && above.children().contains(child)) {
			child = Objects.requireNonNull(table.work(child).parent).id();
			ancestors.add(child);
			above = parent(table, above);
		}
		return ancestors;
	}

	public static boolean hasAnyInHeap(WorkTable table, Work parent) {
		return parent.children != null && parent.children.stream().anyMatch(table.works()::containsKey);
	}

	/** Returns whether a work has an ancestor of its own method. */
	static boolean isRecursive(WorkTable table, Work child) {
		return Stream.iterate(parent(table, child), Objects::nonNull, (above) -> parent(table, above))
			.anyMatch((above) -> above.method.equals(child.method));
	}

	/**
	 * Cancels a work and its descendants. Not recursive, as there may be thousands of
	 * generations.
	 */
	static void cancel(WorkTable table, String first, Applied at) {
		Queue<String> ids = new ArrayDeque<>(List.of(first));
		while (!ids.isEmpty()) {
			String id = ids.remove();
			Work work = table.find(id, Comeback.CANCEL);
			if (work == null) {
				continue;
			}
			if (!work.cancelling || work.state == State.FAILED) {
				work.cancelling = true;
				work.failedSteps.clear();
				if (work.state != State.RUNNING) {
					table.run(id, work, at);
				}
			}
			ids.addAll(work.children());
		}
	}

	/**
	 * A work is done, has failed or was cancelled. If it is done, it has no use for the
	 * children whose results it has not got.
	 */
	static void ended(WorkTable table, String id, Work work, Applied at) {
		if (work.state == State.DONE) {
			work.children().forEach((child) -> cancel(table, child, at));
		}
		Parent link = work.parent;
		Work parent = parent(table, work);
		if (link != null && parent != null && parent.children().contains(id)) {
			tell(table, link, parent, id, at);
		}
	}

	/** Has the step that waits for a child end as the child has. */
	static void tell(WorkTable table, Parent link, Work parent, String id, Applied at) {
		Work child = table.work(id);
		Step step = parent.steps.get(link.step());
		// A parent that is undone, now or later, must not take the path for a failure.
		boolean waits = step != null && step.kind() == Kind.CHILD && step.isWaiting() && !parent.cancelling
				&& !parent.hasEnded();
		boolean hasResult = waits && store(table, parent, link.step(), child, at);
		if (hasResult || child.state == State.CANCELLED) {
			parent.children().remove(id);
			table.claim(id, at);
		}
		table.resume(link.id(), parent, at);
	}

	/** Ends a step, and returns whether it has got the result of its child. */
	private static boolean store(WorkTable table, Work parent, String name, Work child, Applied at) {
		Step step = parent.step(name);
		boolean done = child.state == State.DONE;
		long now = at.time().toEpochMilli();
		try {
			table.put(parent, name, step.ended(done ? Phase.DONE : Phase.FAILED, child.outcome, now));
			return done;
		}
		catch (WorkRefusedException ex) {
			table.force(parent, name,
					step.ended(Phase.FAILED, done ? Failure.NO_ROOM_FOR_RESULT : Failure.of(ex).text(), now));
			return false;
		}
	}

}
