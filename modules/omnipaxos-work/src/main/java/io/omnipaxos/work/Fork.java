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
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.omnipaxos.work.OptionCheck.Setting;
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

	/** Threads that still work for this call, including the caller's. */
	private final AtomicInteger threads = new AtomicInteger(1);

	/**
	 * The options for steps that were set for this call, and that no step has used yet.
	 */
	private final List<Setting> unused;

	Fork(Journal journal, Options options) {
		this.journal = journal;
		this.parent = journal.current("steps.all");
		this.places = options.atOnce();
		this.unused = journal.options.all(options);
		this.pace = (options.perSecond() > 0) ? new Pace(options.perSecond()) : null;
	}

	Branch parent() {
		return this.parent;
	}

	List<Setting> unused() {
		return this.unused;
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
		Unwind left = this.tasks.stream()
			.map((task) -> task.branch().left)
			.filter(Objects::nonNull)
			.min(Comparator.comparing(Unwind::why))
			.orElse(null);
		if (left == null) {
			return join(results);
		}
		Unwind leaving = this.parent.leave(left.why(), String.valueOf(left.getMessage()));
		if (left.why() == Why.PAUSED) {
			throwFailure(results);
		}
		throw leaving;
	}

	/**
	 * Throws the exception of a branch already while others wait, to see whether the
	 * method fails with it. A method that catches it is left at its next step.
	 */
	private <R extends @Nullable Object> void throwFailure(List<CompletableFuture<R>> results) {
		List<CompletableFuture<R>> failed = IntStream.range(0, results.size())
			.filter((index) -> this.tasks.get(index).branch().hasFailedIfThrown())
			.mapToObj(results::get)
			.filter(CompletableFuture::isCompletedExceptionally)
			.toList();
		this.parent.failing = !failed.isEmpty();
		join(failed);
	}

	private void runAll() {
		List<CompletableFuture<Void>> started = new ArrayList<>();
		for (Task task = next(null); task != null; task = next(null)) {
			CompletableFuture<Void> thread = startThread(task);
			if (thread != null) {
				started.add(thread);
			}
			else {
				runFrom(task, false);
				this.journal.use(this.parent);
			}
			if (this.pace != null) {
				this.pace.awaitDemand();
			}
		}
		threadEnds();
		started.forEach(CompletableFuture::join);
	}

	private @Nullable CompletableFuture<Void> startThread(Task first) {
		this.threads.incrementAndGet();
		this.journal.waiting.threadBegins();
		CompletableFuture<Void> thread = this.journal.host.setup().threads.startBranch(this.journal.branchThreads,
				() -> {
					try {
						runFrom(first, true);
					}
					finally {
						threadEnds();
					}
				});
		if (thread == null) {
			threadEnds();
		}
		return thread;
	}

	/** After the last thread, the caller continues, so the run is not idle in between. */
	private void threadEnds() {
		if (this.threads.decrementAndGet() > 0) {
			this.journal.waiting.threadIdles();
		}
	}

	private void runFrom(Task first, boolean ownsThread) {
		for (Task task = first; task != null; task = next(task.branch())) {
			task.branch().ownsThread = ownsThread;
			this.journal.waiting.branchBegins();
			this.journal.use(task.branch());
			task.work().run();
			if (task.branch().left != null) {
				this.journal.waiting.branchWasLeft();
			}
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
