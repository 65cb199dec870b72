package io.omnipaxos.autoconfigure.console;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.internal.inspect.EffectBacklogs;
import io.omnipaxos.node.internal.inspect.EffectBacklogs.Backlog;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.Projection;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * Describes the projections, effects and other listeners of the application. An effect
 * may run on another instance, so this one watches its open events. Thread-safe.
 */
final class Listeners extends Lookout {

	private final OmniPaxosNode node;

	private final Supplier<Set<String>> projections;

	/** The effects of each log, by their names. */
	private final Map<String, Map<String, Seen>> effects = new ConcurrentHashMap<>();

	/** A state that does not answer is not asked again. */
	private final Map<String, CompletableFuture<?>> questions = new ConcurrentHashMap<>();

	Listeners(OmniPaxosNode node, ScheduledExecutorService scheduler, ListableBeanFactory beans) {
		super(scheduler, Duration.ofSeconds(1));
		this.node = node;
		this.projections = SingletonSupplier.of(() -> Stream.of(beans.getBeanNamesForAnnotation(Projection.class))
			.flatMap((bean) -> Stream.ofNullable(beans.findAnnotationOnBean(bean, Projection.class)))
			.map(Projection::name)
			.collect(Collectors.toSet()))::obtain;
	}

	@Override
	protected void look() {
		for (Replicated<?> state : Replicated.allOn(this.node)) {
			String log = state.log().name();
			CompletableFuture<?> last = this.questions.get(log);
			if ((last == null || last.isDone()) && !state.events().isEmpty()
					&& state.effects() instanceof EffectBacklogs open) {
				this.questions.put(log, open.backlogs().thenAccept((backlogs) -> remember(log, backlogs)));
			}
		}
	}

	private void remember(String log, List<Backlog> backlogs) {
		Map<String, Seen> before = this.effects.getOrDefault(log, Map.of());
		this.effects.put(log, backlogs.stream().collect(Collectors.toMap(Backlog::effect, (backlog) -> {
			Seen known = before.get(backlog.effect());
			boolean same = known != null && known.backlog().first() == backlog.first();
			return new Seen(backlog, (known != null && same) ? known.nanos() : System.nanoTime());
		})));
	}

	List<Row> describe() {
		return this.node.logs().stream().flatMap(this::describe).sorted(Comparator.comparing(Row::name)).toList();
	}

	private Stream<Row> describe(ReplicatedLog<?> log) {
		Map<String, Seen> open = this.effects.getOrDefault(log.name(), Map.of());
		List<SubscriptionStatus> here = log.subscriptions();
		Stream<Row> others = here.stream()
			.filter((one) -> !open.containsKey(one.name()))
			.map((one) -> new Row(one.name(), this.projections.get().contains(one.name()) ? "projection" : "listener",
					log.name(), one.condition(), one.behind(), one.late().toMillis(), one.reason()));
		return Stream.concat(others, open.values().stream().map((seen) -> effect(log.name(), seen, here)));
	}

	private static Row effect(String log, Seen seen, List<SubscriptionStatus> subscriptions) {
		Backlog backlog = seen.backlog();
		Optional<SubscriptionStatus> here = subscriptions.stream()
			.filter((one) -> one.name().equals(backlog.effect()))
			.findFirst();
		return new Row(backlog.effect(), "effect", log,
				backlog.paused() ? SubscriptionStatus.Condition.PAUSED
						: here.map(SubscriptionStatus::condition).orElse(null),
				backlog.events(),
				(backlog.events() > 0) ? TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - seen.nanos()) : 0,
				here.map(SubscriptionStatus::reason).orElse(null));
	}

	/**
	 * A listener.
	 *
	 * @param kind {@code projection}, {@code effect} or {@code listener}
	 * @param condition {@code null} for an effect that does not run on this instance
	 * @param behind number of entries or events that it has not processed
	 * @param lateMillis how long the first of them has been waiting, at least
	 */
	record Row(String name, String kind, String log, SubscriptionStatus.@Nullable Condition condition, long behind,
			long lateMillis, @Nullable String reason) {
	}

	/** A backlog, and since when it begins with the same event. */
	private record Seen(Backlog backlog, long nanos) {
	}

}
