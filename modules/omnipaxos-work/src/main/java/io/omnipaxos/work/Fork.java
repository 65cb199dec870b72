package io.omnipaxos.work;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

import io.omnipaxos.work.Unwind.Why;
import org.jspecify.annotations.Nullable;

/** One call of {@link Steps#all}. Its branches begin in the order of their elements. */
final class Fork {

	private final Journal journal;

	private final Branch parent;

	private final @Nullable Pace pace;

	private final List<Task> tasks = new ArrayList<>();

	/** Number of the branches that have begun. */
	private int begun;

	/** How many more may begin. One that waits keeps its place. */
	private int places;

	Fork(Journal journal, Options options) {
		this.journal = journal;
		this.parent = journal.current("steps.all");
		this.places = options.atOnce();
		this.pace = (options.perSecond() > 0) ? new Pace(options.perSecond()) : null;
	}

	Branch parent() {
		return this.parent;
	}

	/** Waits until a step of one of the branches may begin. */
	void pace(Runnable check) {
		if (this.pace != null) {
			this.pace.await(check);
		}
	}

	<E, R extends @Nullable Object> List<R> run(Collection<E> elements, Function<? super E, ? extends R> work) {
		List<CompletableFuture<R>> results = new ArrayList<>();
		Map<String, Integer> seen = new HashMap<>();
		for (E element : elements) {
			// The order of other collections may differ between JVMs.
			String key = (elements instanceof List) ? "" : String.valueOf(element);
			Branch branch = new Branch(Way.place(this.parent.last, seen.merge(key, 1, Integer::sum) + " " + key), this);
			CompletableFuture<R> result = new CompletableFuture<>();
			results.add(result);
			this.tasks.add(new Task(branch, () -> result.completeAsync(() -> work.apply(element), Runnable::run)));
		}
		this.parent.last = Way.place(this.parent.last, "end");
		runAll();
		this.tasks.stream()
			.map((task) -> task.branch().left)
			.filter(Objects::nonNull)
			.min(Comparator.comparing(Unwind::why))
			.ifPresent((left) -> {
				throw this.parent.leave(left.why(), String.valueOf(left.getMessage()));
			});
		return join(results);
	}

	private void runAll() {
		List<CompletableFuture<Void>> threads = new ArrayList<>();
		for (Task task = next(null); task != null; task = next(null)) {
			Task first = task;
			CompletableFuture<Void> thread = this.journal.host.setup().threads.startBranch(this.journal.branchThreads,
					() -> runFrom(first));
			if (thread != null) {
				threads.add(thread);
			}
			else {
				runFrom(first);
				this.journal.use(this.parent);
			}
			if (this.pace != null) {
				this.pace.awaitDemand();
			}
		}
		threads.forEach(CompletableFuture::join);
	}

	private void runFrom(Task first) {
		for (Task task = first; task != null; task = next(task.branch())) {
			this.journal.use(task.branch());
			task.work().run();
		}
	}

	/** A cancelled run has to come to all branches, to find what is to be undone. */
	private synchronized @Nullable Task next(@Nullable Branch ended) {
		if (ended != null && (ended.left == null || ended.left.why() != Why.PAUSED || this.journal.isCancelling())) {
			this.places++;
		}
		if (this.places == 0 || this.begun == this.tasks.size()) {
			return null;
		}
		this.places--;
		return this.tasks.get(this.begun++);
	}

	private static <R extends @Nullable Object> List<R> join(List<CompletableFuture<R>> results) {
		try {
			return results.stream().map(CompletableFuture::join).toList();
		}
		catch (CompletionException ex) {
			if (ex.getCause() instanceof RuntimeException thrown) {
				results.stream()
					.map((other) -> other.handle((result, failure) -> (failure != null) ? failure.getCause() : null)
						.join())
					.filter((other) -> other != null && !other.equals(thrown))
					.forEach(thrown::addSuppressed);
				throw thrown;
			}
			throw ex;
		}
	}

	private record Task(Branch branch, Runnable work) {
	}

}
