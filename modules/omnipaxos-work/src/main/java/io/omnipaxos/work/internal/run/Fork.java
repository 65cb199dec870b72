package io.omnipaxos.work.internal.run;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.method.Options;
import io.omnipaxos.work.internal.run.Unwind.Why;
import org.jspecify.annotations.Nullable;

/** The branches of {@link Steps#all}, or of a {@link Race}. They begin in their order. */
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

	private final Scope.Group group;

	/** Its branches get threads although this node has its limit of them. */
	private boolean urgent;

	/** The limit that its branches have, if it belongs to {@link Steps#within}. */
	@Nullable TimeLimit limit;

	Fork(Journal journal, Options options) {
		this.journal = journal;
		this.parent = journal.current("steps.all");
		this.places = options.atOnce();
		this.group = new Scope.Group(this.parent.scope, journal.options.all(options));
		this.pace = (options.perSecond() > 0) ? new Pace(options.perSecond()) : null;
	}

	Branch parent() {
		return this.parent;
	}

	Scope.Group group() {
		return this.group;
	}

	/** Waits until a step of one of the branches may begin. */
	void pace(Runnable check) {
		if (this.pace != null) {
			this.pace.await(check);
		}
	}

	/** A time limit is needed most when steps that hang have taken all threads. */
	void makeUrgent() {
		this.urgent = true;
	}

	/** Runs a branch for each element, and returns all results. */
	<E, R extends @Nullable Object> List<R> run(Collection<E> elements, Function<? super E, ? extends R> work) {
		List<CompletableFuture<R>> results = new ArrayList<>();
		Map<String, Integer> seen = new HashMap<>();
		for (E element : elements) {
			// The order of other collections may differ between JVMs.
			String key = (elements instanceof List) ? "" : String.valueOf(element);
			Branch branch = new Branch(Way.place(this.parent.last, seen.merge(key, 1, Integer::sum) + " " + key), this);
			results.add(this.<R>add(branch, () -> work.apply(element)));
		}
		runAll();
		if (left() != null) {
			throw leave((thrown) -> true);
		}
		return join(results);
	}

	/** Adds a branch, and returns the future of its result. */
	<R extends @Nullable Object> CompletableFuture<R> add(Branch branch, Supplier<R> work) {
		CompletableFuture<R> result = new CompletableFuture<>();
		this.tasks.add(new Task(branch, result, () -> result.completeAsync(() -> {
			R value = work.get();
			this.journal.progress.storeIfCurrent(branch);
			return value;
		}, Runnable::run)));
		return result;
	}

	/** Returns the most important reason why a branch was left, if any was. */
	@Nullable Unwind left() {
		return this.tasks.stream()
			.map((task) -> task.branch().left)
			.filter(Objects::nonNull)
			.min(Comparator.comparing(Unwind::why))
			.orElse(null);
	}

	/**
	 * Leaves the caller as its branches were {@link #left}. It throws the exception of a
	 * branch already while others wait, to see whether the method fails with it. A method
	 * that catches it is left at its next step.
	 * @param fatal selects the exceptions that the caller would get
	 */
	Unwind leave(Predicate<Throwable> fatal) {
		Unwind left = Objects.requireNonNull(left());
		Unwind leaving = this.parent.leave(left.why(), String.valueOf(left.getMessage()));
		if (left.why() == Why.PAUSED) {
			List<Throwable> failures = this.tasks.stream()
				.filter((task) -> task.branch().hasFailedIfThrown())
				.flatMap((task) -> thrownBy(task.result()).stream())
				.filter(fatal)
				.toList();
			this.parent.failing = !failures.isEmpty();
			throwAny(failures);
		}
		return leaving;
	}

	/** Runs the branches until each has ended or was left. */
	void runAll() {
		this.parent.last = Way.place(this.parent.last, "end");
		this.parent.note(new Trail.Forked(this.tasks.stream().map((task) -> task.branch().trail).toList(),
				this.places < this.tasks.size()));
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
				this.urgent, () -> {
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
			if (task.branch().left != null && !task.branch().wasLeft(Why.LOST)) {
				this.journal.waiting.branchWasLeft();
			}
		}
	}

	/** A cancelled run has to come to all branches, to find what is to be undone. */
	private synchronized @Nullable Task next(@Nullable Branch ended) {
		if (ended != null && !ended.wasLeft(Why.LOST) && (!ended.wasLeft(Why.PAUSED) || this.journal.isCancelling())) {
			this.places++;
		}
		if (this.places == 0 || this.begun == this.tasks.size()) {
			return null;
		}
		this.places--;
		return this.tasks.get(this.begun++);
	}

	/** Returns the results of branches that have ended, or throws their exceptions. */
	static <R extends @Nullable Object> List<R> join(List<CompletableFuture<R>> results) {
		throwAny(results.stream().flatMap((result) -> thrownBy(result).stream()).toList());
		return results.stream().map(CompletableFuture::join).toList();
	}

	static Optional<Throwable> thrownBy(CompletableFuture<?> result) {
		return result
			.handle((value, failure) -> Optional.ofNullable(failure)
				.map((wrapper) -> Objects.requireNonNullElse(wrapper.getCause(), wrapper)))
			.getNow(Optional.empty());
	}

	private static void throwAny(List<Throwable> failures) {
		if (failures.isEmpty()) {
			return;
		}
		if (failures.get(0) instanceof RuntimeException thrown) {
			failures.stream().filter((other) -> !other.equals(thrown)).forEach(thrown::addSuppressed);
			throw thrown;
		}
		throw new CompletionException(failures.get(0));
	}

	private record Task(Branch branch, CompletableFuture<?> result, Runnable work) {
	}

}
