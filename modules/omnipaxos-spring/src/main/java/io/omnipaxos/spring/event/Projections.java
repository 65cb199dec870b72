package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.NoQuorumException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionEndedException;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.BeanClasses;
import io.omnipaxos.spring.internal.EmptyStartGuard;
import io.omnipaxos.spring.internal.tables.NodeTables;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Follows the states and logs of an application for its {@link Projection projections}:
 * from the start of the application until it stops. Each is a subscription of its log
 * with the name of the projection: {@link ReplicatedLog#subscriptions()} shows its
 * progress, and {@link ReplicatedLog#pause} pauses it.
 *
 * @since 0.1.0
 */
public final class Projections implements SmartLifecycle {

	/** After Spring Boot's web server, whose last requests may publish events. */
	private static final int PHASE = DEFAULT_PHASE - 4096;

	private static final int MAX_NAME = 100;

	/** Outlasts the election of a leader. */
	private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

	private final ConfigurableListableBeanFactory beans;

	private final EventSources sources;

	private final Map<String, RunningProjection> projections = new ConcurrentHashMap<>();

	private final Map<String, NamedTables> named = new ConcurrentHashMap<>();

	private @Nullable NodeTables tables;

	private @Nullable EmptyStartGuard guard;

	private volatile boolean running;

	/**
	 * Creates the subscriptions for the projections of an application.
	 * @param beans beans with the projections, states, logs and transaction managers
	 */
	public Projections(ConfigurableListableBeanFactory beans) {
		this.beans = beans;
		this.sources = new EventSources(beans);
	}

	/**
	 * Starts to follow, also before the node is started.
	 * @throws IllegalStateException if a projection is invalid, with the reason
	 */
	@Override
	public void start() {
		refuseOthers();
		EmptyStartGuard guard = this.beans.getBeanProvider(EmptyStartGuard.class).getIfAvailable();
		this.guard = guard;
		List<PositionCheck> checks = new ArrayList<>();
		Set<String> names = new HashSet<>();
		TablesCheck tablesCheck = new TablesCheck();
		for (Map.Entry<String, Class<?>> found : BeanClasses.of(this.beans).entrySet()) {
			String bean = found.getKey();
			Projection settings = AnnotatedElementUtils.findMergedAnnotation(found.getValue(), Projection.class);
			if (settings == null) {
				continue;
			}
			checkSettings(bean, settings, names);
			Positions positions = Positions.of(this.beans, settings,
					(guard != null) ? guard.origin().place().get() : null);
			TransactionCheck transactions = new TransactionCheck(this.beans, settings, positions);
			EventMethods methods = new EventMethods(this.beans, found, settings.tables().length > 0,
					transactions::checkMethod);
			transactions.checkDataSources(bean, this.beans.getBean(bean));
			tablesCheck.check(settings, methods, positions);
			Source source = follow(settings, methods, positions);
			if (guard != null) {
				checks.add(new PositionCheck(settings.name(), positions, source, guard, methods.canStartOver()));
			}
		}
		if (guard != null) {
			guard.start(checks);
		}
		if (!this.named.isEmpty()) {
			this.tables = this.beans.getBeanProvider(NodeTables.class).getIfAvailable(NodeTables::new);
			this.tables.start(this.beans.getBean(OmniPaxosNode.class), List.copyOf(this.named.values()));
		}
		this.running = true;
	}

	private void checkSettings(String bean, Projection settings, Set<String> names) {
		if (settings.name().isEmpty() || settings.name().length() > MAX_NAME || !names.add(settings.name())) {
			throw new IllegalStateException(
					"The projection %s needs a unique name of 1 to %s characters".formatted(bean, MAX_NAME));
		}
		if (!ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader())) {
			throw new IllegalStateException("The projection %s needs spring-jdbc on the class path".formatted(bean));
		}
		if (settings.skip() && settings.attempts() < 1) {
			throw new IllegalStateException(
					"The projection %s skips events, but has no number of 'attempts'".formatted(bean));
		}
	}

	/** Otherwise, their methods would silently never be called. */
	private void refuseOthers() {
		Stream.of(OnEvents.class, StartOver.class)
			.flatMap((annotation) -> AnnotatedMethod.in(this.beans, annotation).stream())
			.filter((found) -> !AnnotatedElementUtils.hasAnnotation(found.type(), Projection.class))
			.findFirst()
			.ifPresent((found) -> {
				throw new IllegalStateException(
						("%s of the bean '%s' would never be called. Annotate its class with @Projection(name ="
								+ " \"...\")")
							.formatted(found.method(), found.bean()));
			});
	}

	private Source follow(Projection settings, EventMethods methods, Positions positions) {
		Object followed = sourceOf(settings, methods);
		ReplicatedLog<?> log = (followed instanceof Replicated<?> state) ? state.log() : (ReplicatedLog<?>) followed;
		Builds builds = (settings.tables().length > 0) ? new Builds(settings, positions, Source.ownerOf(log)) : null;
		Function<Source, Projector> projector = (source) -> new Projector(settings, methods, positions, source,
				this.guard, builds);
		// It counts its attempts itself.
		FollowOptions options = FollowOptions.DEFAULT.named(settings.name()).retrying();
		RunningProjection projection = new RunningProjection(() -> {
			Source source = (followed instanceof Replicated<?> state) ? new StateEvents(state, methods, projector)
					: new LogEvents<>(log, methods, projector);
			if (builds != null && builds.isRebuilding()) {
				builds.hold(source);
			}
			return new ConsistentReads(settings.name(), source, source.subscribe(options), positions);
		});
		this.projections.put(settings.name(), projection);
		if (builds != null) {
			this.named.put(settings.name(),
					new NamedTables(settings, projection, builds, this.beans.getBean(OmniPaxosNode.class)));
		}
		return projection.source();
	}

	/** Returns the state or the log of a projection. */
	private Object sourceOf(Projection settings, EventMethods methods) {
		List<Class<?>> types = methods.types();
		Set<String> sources = types.stream()
			.flatMap((type) -> this.sources.of(type).stream())
			.collect(Collectors.toCollection(LinkedHashSet::new));
		if (sources.size() != 1 || types.stream().anyMatch((type) -> this.sources.of(type).isEmpty())) {
			throw new IllegalStateException(
					"The projection %s processes %s. They must belong to one state or one log, but belong to %s"
						.formatted(settings.name(), types, sources.isEmpty() ? "none" : sources));
		}
		String name = sources.iterator().next();
		Object source = this.beans.getBean(name);
		if (source instanceof ReplicatedLog<?> log) {
			this.sources.snapshotsOf(log).ifPresent(methods::checkStartOver);
			return source;
		}
		if (methods.canEmpty()) {
			throw new IllegalStateException(("The method with @StartOver of the projection %s must take the state,"
					+ " because a state does not keep all events")
				.formatted(settings.name()));
		}
		this.sources.classOf(name).ifPresent(methods::checkStartOver);
		return source;
	}

	/**
	 * {@linkplain #catchUp(String, Duration) Waits for a projection}, at most five
	 * seconds.
	 */
	public void catchUp(String projection) {
		catchUp(projection, DEFAULT_TIMEOUT);
	}

	/**
	 * Waits until the tables of a projection have every write that any node has confirmed
	 * before this call. A query in a transaction that begins afterwards is linearizable.
	 * Blocks the caller, and may be called by any number of threads.
	 * @param projection {@linkplain Projection#name() name} of the projection
	 * @param timeout longest wait for the majority and the projection. The first calls
	 * after a start may also wait for a connection of the pool
	 * @throws NoQuorumException if this node does not reach a majority in time
	 * @throws SubscriptionEndedException if the projection is not running, lacks its
	 * first events, differs from a majority, builds its tables again, or does not catch
	 * up in time. The message has the reason
	 * @throws IllegalStateException if the caller is in a transaction of the projection's
	 * database, holds a connection through an open entity manager, or is interrupted
	 * @throws IllegalArgumentException if there is no such projection
	 */
	public void catchUp(String projection, Duration timeout) {
		if (!this.running) {
			throw new SubscriptionEndedException("Projections don't run while the application starts or stops", null);
		}
		RunningProjection found = this.projections.get(projection);
		if (found == null) {
			throw new IllegalArgumentException("There is no projection '%s' among %s".formatted(projection,
					new TreeSet<>(this.projections.keySet())));
		}
		NamedTables compared = this.named.get(projection);
		if (compared != null) {
			compared.catchUp(timeout);
		}
		else {
			found.reads().catchUp(timeout);
		}
	}

	@Override
	public void stop() {
		if (this.guard != null) {
			this.guard.stop();
		}
		this.projections.values().forEach(RunningProjection::stop);
		if (this.tables != null) {
			this.tables.stop();
		}
		this.projections.values().forEach((projection) -> projection.subscription().close());
		this.named.values().forEach(NamedTables::stop);
		this.running = false;
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

}
