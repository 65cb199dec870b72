package io.omnipaxos.work;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.omnipaxos.node.OutcomeUnknownException;
import io.omnipaxos.work.WorkStatus.State;
import org.jspecify.annotations.Nullable;

/** The callers on this node that wait for the ends of works. Thread-safe. */
final class Results {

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
		Runnable look = () -> this.calls.after(id, () -> find(id)).thenAccept((found) -> {
			if (found.isFinal() || !this.open) {
				result.completeAsync(() -> Values.<R>cast(read(id, found, type)), this.setup.threads.callbacks());
			}
		}).exceptionally((failure) -> {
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
		look.run();
		return result;
	}

	/**
	 * An end that this node knows is decided, and it learns of one that it does not know
	 * yet. The other nodes are only asked if they may have started or retried the work.
	 */
	private CompletableFuture<Outcome> find(String id) {
		return CompletableFuture.completedFuture(id)
			.thenCompose((same) -> this.calls.readLocal((reports) -> reports.find(id).map(Outcome::of)))
			.thenCompose((local) -> isCertain(local) ? CompletableFuture.completedFuture(local.orElseThrow())
					: this.calls.read((reports) -> Outcome.of(reports.work(id))));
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
		BeanMethod method = this.setup.methods.get(outcome.method());
		Type exact = (method != null) ? method.exact(type) : type;
		return this.setup.values.read(exact, outcome.text());
	}

	/** Has those look again that wait for the end of a work, or of any. */
	void ended(@Nullable String id) {
		((id != null) ? Stream.ofNullable(this.looks.get(id)) : this.looks.values().stream()).flatMap(Set::stream)
			.forEach(Runnable::run);
	}

	/** Returns whether no caller waits. */
	boolean isIdle() {
		return this.looks.isEmpty();
	}

	/** Notices the ends of works, or ends the calls that wait for them. */
	void open(boolean open) {
		this.open = open;
		ended(null);
	}

	/** How a work has ended, if it has. */
	private record Outcome(String method, State state, @Nullable String text) {

		static Outcome of(Work work) {
			return new Outcome(work.method, work.state, work.outcome);
		}

		boolean isFinal() {
			return this.state == State.FAILED || this.state == State.DONE || this.state == State.CANCELLED;
		}

	}

}
