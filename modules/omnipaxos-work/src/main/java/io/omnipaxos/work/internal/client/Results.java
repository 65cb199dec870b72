package io.omnipaxos.work.internal.client;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.work.WorkFailedException;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.Work;
import org.jspecify.annotations.Nullable;

/**
 * The callers on this node that wait for the results or the progress of works.
 * Thread-safe.
 */
public final class Results {

	public final EndedJobs endedJobs = new EndedJobs();

	private final Setup setup;

	private final Calls calls;

	/** Look again at works for those callers, by id. */
	private final Map<String, Set<Runnable>> looks = new ConcurrentHashMap<>();

	/** Ends of works are noticed. */
	private volatile boolean open = true;

	Results(Setup setup, Calls calls) {
		this.setup = setup;
		this.calls = calls;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	<R extends @Nullable Object> CompletableFuture<R> of(String id, Class<R> type) {
		CompletableFuture<R> result = new CompletableFuture<>();
		watch(id, result, () -> find(id).thenAccept((found) -> {
			if (found.isFinal() || !this.open) {
				result.completeAsync(() -> Values.<R>cast(read(id, found, type)), this.setup.threads.callbacks());
			}
		}));
		return result;
	}

	<R> CompletableFuture<Optional<R>> progress(String id, String name, Class<R> type) {
		return this.calls.forCaller(this.calls.after(id, () -> published(id, name)))
			.thenApply((found) -> found.value(this.setup.values, type));
	}

	<R> CompletableFuture<R> awaitProgress(String id, String name, Class<R> type, Predicate<? super R> wanted) {
		CompletableFuture<R> result = new CompletableFuture<>();
		watch(id, result,
				() -> published(id, name).thenAcceptAsync(
						(found) -> found.value(this.setup.values, type)
							.filter(wanted)
							.ifPresentOrElse(result::complete, () -> checkStillExpected(id, name, found.outcome())),
						this.setup.threads.callbacks()));
		return result;
	}

	private CompletableFuture<Published> published(String id, String name) {
		return CompletableFuture.completedFuture(id)
			.thenCompose((same) -> this.calls.read(id,
					(reports) -> new Published(Outcome.of(reports.work(id)), reports.work(id).progress().get(name))));
	}

	private void checkStillExpected(String id, String name, Outcome outcome) {
		if (outcome.isFinal()) {
			throw new WorkFailedException("The workflow '%s' has not published the expected '%s': %s".formatted(id,
					name, (outcome.state() == State.DONE) ? "it is done"
							: Failure.parse(String.valueOf(outcome.text())).reason()));
		}
		if (!this.open) {
			throw new OutcomeUnknownException(
					"This node stops running workflows. Ask another one for the progress of '%s'".formatted(id));
		}
	}

	/** Checks a work now and whenever it changes, until a result has completed. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void watch(String id, CompletableFuture<?> result, Supplier<CompletableFuture<Void>> check) {
		Runnable look = () -> this.calls.after(id, check).exceptionally((failure) -> {
			this.setup.threads.callbacks().execute(() -> result.completeExceptionally(failure));
			return null;
		});
		this.looks.compute(id, (any, present) -> {
			Set<Runnable> more = (present != null) ? present : ConcurrentHashMap.newKeySet();
			more.add(look);
			return more;
		});
		// Callers may also lose patience, and ask again.
		result.whenComplete((value, failure) -> this.looks.computeIfPresent(id,
				(any, present) -> (present.remove(look) && present.isEmpty()) ? null : present));
		this.calls.expect(result);
		look.run();
	}

	/**
	 * An end that this node knows is decided, and it learns of one that it does not know
	 * yet. The other nodes are only asked if they may have started or retried the work.
	 */
	private CompletableFuture<Outcome> find(String id) {
		return CompletableFuture.completedFuture(id)
			.thenCompose((same) -> this.calls.readLocal(id, (reports) -> reports.find(id).map(Outcome::of)))
			.thenCompose((local) -> isCertain(local) ? CompletableFuture.completedFuture(local.orElseThrow())
					: this.calls.read(id, (reports) -> Outcome.of(reports.work(id))));
	}

	private boolean isCertain(Optional<Outcome> local) {
		return local.filter((known) -> known.state() != State.FAILED && (known.isFinal() || this.open)).isPresent();
	}

	private @Nullable Object read(String id, Outcome outcome, Class<?> type) {
		if (!outcome.isFinal()) {
			throw new OutcomeUnknownException(
					"This node stops running workflows. Ask another one for the result of '%s'".formatted(id));
		}
		if (outcome.state() != State.DONE) {
			throw new WorkFailedException("The workflow '%s' has no result: %s".formatted(id,
					Failure.parse(String.valueOf(outcome.text())).reason()));
		}
		if (outcome.erased()) {
			throw new WorkFailedException(
					"The workflow '%s' is done, but its result was erased, on request or for lack of heap"
						.formatted(id));
		}
		BeanMethod method = this.setup.methods.get(outcome.method());
		Type exact = (method != null) ? method.exact(type) : type;
		return this.setup.values.read(exact, outcome.text());
	}

	/** Has those look again that wait for a work, or for any. */
	public void changed(@Nullable String id) {
		((id != null) ? Stream.ofNullable(this.looks.get(id)) : this.looks.values().stream()).flatMap(Set::stream)
			.forEach(Runnable::run);
	}

	/** Returns whether no caller waits. */
	public boolean isIdle() {
		return this.looks.isEmpty();
	}

	/** Notices the ends of works, or ends the calls that wait for them. */
	public void open(boolean open) {
		this.open = open;
		changed(null);
	}

	/** How a work has ended, if it has. */
	private record Outcome(String method, State state, @Nullable String text, boolean erased) {

		static Outcome of(Work work) {
			return new Outcome(work.method, work.state, work.outcome, work.erased);
		}

		boolean isFinal() {
			return this.state == State.FAILED || this.state == State.DONE || this.state == State.CANCELLED;
		}

	}

	/** What a work has published under a name, if anything. */
	private record Published(Outcome outcome, @Nullable String json) {

		<R> Optional<R> value(Values values, Class<R> type) {
			return Optional.ofNullable(values.read(type, this.json)).map(Values::<R>cast);
		}

	}

}
