package io.omnipaxos.work.internal.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.RequestIdReusedException;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.internal.archive.Lookups;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Names;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.data.Step;
import io.omnipaxos.work.internal.data.Step.Kind;
import io.omnipaxos.work.internal.heap.Admission;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.run.Runs;
import io.omnipaxos.work.internal.run.Snapshot;
import io.omnipaxos.work.internal.state.Levels;
import io.omnipaxos.work.internal.state.UserCommand;
import io.omnipaxos.work.internal.state.UserCommand.Answer;
import io.omnipaxos.work.internal.state.UserCommand.Send;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/**
 * Passes answers and messages to works. They are submitted with request ids, so that a
 * repetition has the same result after the work has ended and its steps are gone. The
 * first call may have had the {@linkplain Values#earlierForm earlier form} of the value.
 *
 * @param level the one of the {@link Levels} up to which the caller may add values
 */
public record Deliveries(Replicated<WorkTable> table, Setup setup, Lookups lookups, Admission admission, Runs runs,
		Calls calls, int level) {

	private static final String OTHER_KIND = "The workflow '%s' waits for '%s' with steps.%s. Pass it with %s";

	private static final Duration PAUSE = Duration.ofMillis(50);

	private static final int MAX_PAUSES = 200;

	CompletableFuture<Boolean> answer(String id, String name, String json, String earlier, Class<?> type) {
		return answer(id, name, json, 0)
			.thenCompose((has) -> has ? CompletableFuture.completedFuture(true) : hasInOtherForm(id, name, json, type))
			.thenCompose((has) -> (has || earlier.equals(json)) ? CompletableFuture.completedFuture(has)
					: hasGot(id, name, earlier));
	}

	/**
	 * Returns whether a work has got an answer, without giving it. After the end, only
	 * the result of the request tells that.
	 */
	private CompletableFuture<Boolean> hasGot(String id, String name, String json) {
		return this.calls.read((reports) -> {
			Work work = reports.work(id);
			return work.hasEnded() || verdict(work, name, json, reports.now()) != null;
		}).thenCompose((settled) -> settled ? submitAnswer(id, name, json) : CompletableFuture.completedFuture(false));
	}

	/** Returns whether a work has an answer as an older release has written it. */
	private CompletableFuture<Boolean> hasInOtherForm(String id, String name, String json, Class<?> type) {
		return this.calls
			.readLocal((reports) -> reports.find(id)
				.filter((work) -> !work.isUnreadable(name))
				.map((work) -> work.steps.get(name))
				.filter(Step::isDone)
				.map(Step::text))
			.thenApplyAsync(
					(stored) -> stored.filter((text) -> this.setup.values.isOtherForm(type, text, json)).isPresent(),
					this.setup.threads.callbacks());
	}

	/**
	 * An answer that the method can't read is only replaced while the method waits, and
	 * not while it tries again.
	 */
	private CompletableFuture<Boolean> answer(String id, String name, String json, int pauses) {
		return submitAnswer(id, name, json).thenCompose((has) -> has ? CompletableFuture.completedFuture(true)
				: isAboutToWait(id, name, json).thenCompose((soon) -> {
					if (!soon) {
						return CompletableFuture.completedFuture(false);
					}
					if (pauses == MAX_PAUSES) {
						throw new WorkRefusedException(
								"The workflow '%s' is reading another value for '%s'. Try again later".formatted(id,
										name));
					}
					return new CompletableFuture<String>()
						.completeOnTimeout(id, PAUSE.toMillis(), TimeUnit.MILLISECONDS)
						.thenComposeAsync((later) -> answer(id, name, json, pauses + 1),
								this.setup.threads.callbacks());
				}));
	}

	/** Returns whether a work has an answer that it can't read, and can read this one. */
	private CompletableFuture<Boolean> isAboutToWait(String id, String name, String json) {
		return this.calls
			.readLocal((reports) -> reports.find(id)
				.filter((work) -> work.wasUnreadable(name) && !work.cancelling)
				.map((work) -> Snapshot.of(id, work)))
			.thenComposeAsync((work) -> work.isPresent() ? this.runs.types.isBetter(work.get(), name, json)
					: CompletableFuture.completedFuture(false), this.setup.threads.callbacks());
	}

	private CompletableFuture<Boolean> submitAnswer(String id, String name, String json) {
		return this.calls.read((reports) -> {
			Work work = reports.work(id);
			Step step = work.steps.get(name);
			if (step != null && !step.takesAnswers()) {
				throw new WorkRefusedException(
						"'%s' is a step of the workflow '%s', and no answer".formatted(name, id));
			}
			if (step == null && hasMessages(work, name)) {
				throw new WorkRefusedException(OTHER_KIND.formatted(id, name, "next", "send"));
			}
			Boolean verdict = verdict(work, name, json, reports.now());
			if (verdict == null && !work.hasEnded()) {
				this.admission.checkValue(id, json, step != null, this.level);
			}
			return new Target(id, work.roundKey(), work.method, step != null, verdict);
		})
			.thenComposeAsync(
					(target) -> deliver(target, name, json,
							() -> this.calls.unlessRefused(submit(target, name, json, 0), id, Work::hasEnded, false)),
					this.setup.threads.callbacks());
	}

	/**
	 * A stored "no" may be out of date, if it came while a wrong answer was read. Each
	 * further try has its own request id, so that a repetition comes to the "yes".
	 */
	private CompletableFuture<Boolean> submit(Target target, String name, String json, int tries) {
		String request = target.requestId((tries == 0) ? "answer" : "answer" + tries, name, json);
		return submitOnce(target.id(), request, new Answer(target.id(), name, json), 0)
			.thenCompose((has) -> has ? CompletableFuture.completedFuture(true) : this.calls
				.read((reports) -> Optional.ofNullable(verdict(reports.work(target.id()), name, json, reports.now())))
				.thenCompose((known) -> known.map(CompletableFuture::completedFuture)
					.orElseGet(() -> submit(target, name, json, tries + 1))));
	}

	/**
	 * A request keeps its result even if its work was just evicted. So the next try has
	 * another id, and a repetition takes the same way.
	 */
	private CompletableFuture<Boolean> submitOnce(String id, String request, UserCommand<Boolean> command, int misses) {
		return this.lookups.orAfterLoad(id,
				this.table.submit((misses == 0) ? request : request + "/" + misses, command),
				() -> submitOnce(id, request, command, misses + 1));
	}

	private static boolean hasMessages(Work work, String name) {
		Step first = work.steps.get(Names.ofReceipt(name, 1));
		return first != null && first.kind() == Kind.MESSAGE;
	}

	/**
	 * Returns whether a work has an answer, or {@code null} if it has to be submitted.
	 */
	private static @Nullable Boolean verdict(Work work, String name, String json, long now) {
		Step step = work.steps.get(name);
		if (work.hasEnded()) {
			return null;
		}
		if (step != null && step.isDone() && !work.isUnreadable(name)) {
			return json.equals(step.text());
		}
		// The command that ends the wait is late after a restart.
		boolean late = step != null && (step.isAbandoned() || (step.isWaiting() && step.end() <= now));
		return (late || work.cancelling) ? Boolean.FALSE : null;
	}

	CompletableFuture<Boolean> send(String id, String name, String json, String earlier, String messageId) {
		return this.calls.read((reports) -> {
			Work work = reports.work(id);

			Step step = work.steps.get(name);
			if (step != null && step.kind() == Kind.ANSWER && step.isWaiting()) {
				throw new WorkRefusedException(OTHER_KIND.formatted(id, name, "await", "answer"));
			}
			Target target = new Target(id, work.key, work.method, hasMessages(work, name), null);
			if (!this.admission.isBelow(this.level) && !work.hasEnded() && !work.cancelling
					&& !work.hasGotMessage(target.requestId("message", name, messageId))) {
				this.admission.checkValue(id, json, awaitsMessage(work, name), this.level);
			}
			return target;
		}).thenComposeAsync((target) -> deliver(target, name, json, () -> {
			String key = target.requestId("message", name, messageId);
			CompletableFuture<Boolean> sent = submitOnce(id, key, new Send(id, name, json, key), 0);
			return sent.exceptionallyCompose((failure) -> (isReuse(failure) && !earlier.equals(json))
					? submitOnce(id, key, new Send(id, name, earlier, key), 0) : sent);
		}), this.setup.threads.callbacks());
	}

	private static boolean isReuse(Throwable failure) {
		return Failure.causes(failure).anyMatch(RequestIdReusedException.class::isInstance);
	}

	private static boolean awaitsMessage(Work work, String name) {
		return work.waiting()
			.anyMatch((step) -> step.getValue().kind() == Kind.MESSAGE && Names.ofMessage(step.getKey()).equals(name));
	}

	private CompletableFuture<Boolean> deliver(Target target, String name, String json,
			Supplier<CompletableFuture<Boolean>> command) {
		if (target.verdict() != null) {
			return CompletableFuture.completedFuture(target.verdict());
		}
		return this.runs.types
			.fits(target.method(), name, json, target.reached(),
					() -> this.calls.readLocal(
							(reports) -> Objects.requireNonNull(Snapshot.of(target.id(), reports.work(target.id())))))
			.thenCompose((fits) -> fits ? this.admission.count(json, command.get())
					: CompletableFuture.completedFuture(false));
	}

	/**
	 * A work, as a value for it finds it.
	 *
	 * @param key differs if its id is used again, and for an answer in each round
	 * @param reached whether the method has come to the name of the value
	 * @param verdict result of the call, if that is known without a command
	 */
	public record Target(String id, String key, String method, boolean reached, @Nullable Boolean verdict) {

		public String requestId(String kind, String name, String content) {
			String all = "%s %s %s %s%s".formatted(this.key, kind, name.length(), name, content);
			return UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.UTF_8)).toString();
		}

	}

}
