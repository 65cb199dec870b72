package io.omnipaxos.spring.internal.work;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;

/**
 * Passes the {@link Durable @Durable} methods of an application to its
 * {@link WorkRunner}, joins that with the application's transactions, and starts and
 * stops it.
 */
public final class DurableMethods implements SmartInitializingSingleton, SmartLifecycle {

	private static final Logger logger = LoggerFactory.getLogger(DurableMethods.class);

	/** Spring supports both. */
	private static final List<String> TRANSACTIONAL = List
		.of("org.springframework.transaction.annotation.Transactional", "jakarta.transaction.Transactional");

	/** What they say of a method that has none, though its class has. */
	private static final Set<String> WITHOUT_TRANSACTION = Set.of("NOT_SUPPORTED", "NEVER");

	/** Those of Spring Framework and of Spring Retry. */
	private static final List<String> RETRYABLE = List.of("org.springframework.resilience.annotation.Retryable",
			"org.springframework.retry.annotation.Retryable");

	private static final Set<String> WEB_SCOPES = Set.of("request", "session", "websocket");

	private final ConfigurableListableBeanFactory beans;

	private final ObjectProvider<WorkRunner> runners;

	private volatile boolean awaitStarts = true;

	/** The names of the methods, by their classes and themselves. */
	private final Map<Map.Entry<Class<?>, Method>, String> names = new ConcurrentHashMap<>();

	private volatile @Nullable WorkRunner runner;

	private volatile @Nullable SpringTransactions transactions;

	/**
	 * Creates one for the beans of an application.
	 * @param runners only requested if there are such methods
	 */
	public DurableMethods(ConfigurableListableBeanFactory beans, ObjectProvider<WorkRunner> runners) {
		this.beans = beans;
		this.runners = runners;
	}

	/**
	 * Sets whether a commit waits until every instance knows the workflows that it has
	 * started, as it does by default. Call it when this bean is created.
	 */
	public void awaitStarts(boolean wanted) {
		this.awaitStarts = wanted;
	}

	/**
	 * Adds the methods before the node starts.
	 * @throws IllegalStateException if one can't be used, with the reason
	 */
	@Override
	public void afterSingletonsInstantiated() {
		List<AnnotatedMethod> methods = AnnotatedMethod.in(this.beans, Durable.class);
		for (AnnotatedMethod found : methods) {
			Method method = found.method();
			check(found);
			Object bean = this.beans.getBean(found.bean());
			found.callableOn(bean);
			if (!found.type().isInstance(bean)) {
				throw new IllegalStateException(
						"%s can't be called through the bean's proxy, which only has the bean's interfaces. Set 'spring.aop.proxy-target-class' to true"
							.formatted(method));
			}
			UnaryOperator<Steps> options = isTransactional(found)
					? new JobTransactions(this.beans).optionsOf(found, bean) : UnaryOperator.identity();
			this.names.put(Map.entry(found.type(), method),
					this.runners.getObject().add(bean, found.type(), method, options));
		}
		new CronMethods(this.beans).addTo(this.runners);
		if (isUsed() && ClassUtils.isPresent("org.springframework.transaction.PlatformTransactionManager",
				getClass().getClassLoader())) {
			SpringTransactions created = new SpringTransactions(this.beans, this.runners.getObject(), this.awaitStarts);
			this.runners.getObject().transactions(created);
			this.transactions = created;
		}
	}

	/**
	 * Starts a listener, and waits until that is stored, so that its publisher sees a
	 * failure.
	 */
	void enqueue(Class<?> type, Method method, Object event) {
		String name = this.names.get(Map.entry(type, method));
		if (name == null) {
			throw new IllegalStateException(("The event for %s can't be stored while the beans are being created."
					+ " Publish it later, as in an ApplicationRunner")
				.formatted(method));
		}
		try {
			this.runners.getObject().work().enqueue(name, event).join();
		}
		catch (CompletionException ex) {
			throw (ex.getCause() instanceof RuntimeException cause) ? cause : ex;
		}
	}

	private static boolean isTransactional(AnnotatedMethod found) {
		return TRANSACTIONAL.stream().anyMatch((annotation) -> hasTransaction(found, annotation));
	}

	private void check(AnnotatedMethod found) {
		new Triggers(found.method()).check();
		boolean job = !Triggers.hasSteps(found.method());
		if (!job && isTransactional(found)) {
			throw new IllegalStateException(
					("%s can't have a transaction, because it may take days. Use steps.inTransaction(), or let each of its"
							+ " steps call a method of another bean that has one")
						.formatted(found.method()));
		}
		if (RETRYABLE.stream().anyMatch((annotation) -> annotation(found, annotation).isPresent())) {
			if (job) {
				throw new IllegalStateException(
						"The job %s is retried anyway. Remove @Retryable, and set the attempts in @Durable"
							.formatted(found.method()));
			}
			logger.warn(
					"{} is @Retryable, so it is called again whenever it waits. Remove that, as its steps are retried",
					found.method());
		}
		String target = ScopedProxyUtils.getTargetBeanName(found.bean());
		String name = this.beans.containsBean(target) ? target : found.bean();
		String scope = this.beans.containsBeanDefinition(name) ? this.beans.getBeanDefinition(name).getScope() : null;
		if (scope != null && WEB_SCOPES.contains(scope)) {
			throw new IllegalStateException(
					"%s runs outside of any %s, so its bean can't have that scope. Make it a singleton"
						.formatted(found.method(), scope));
		}
	}

	private boolean isUsed() {
		return Stream.of(this.beans.getBeanNamesForType(WorkRunner.class, true, false))
			.anyMatch(this.beans::containsSingleton);
	}

	private static boolean hasTransaction(AnnotatedMethod found, String annotation) {
		return annotation(found, annotation)
			.filter((present) -> present.asMap()
				.values()
				.stream()
				.map(String::valueOf)
				.noneMatch(WITHOUT_TRANSACTION::contains))
			.isPresent();
	}

	/** Returns the annotation of a method, or else that of its class. */
	private static Optional<MergedAnnotation<Annotation>> annotation(AnnotatedMethod found, String name) {
		return Stream.of(found.method(), found.type())
			.map((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).get(name))
			.filter(MergedAnnotation::isPresent)
			.findFirst();
	}

	/**
	 * Returns the workflows, or {@code null} if the application has none, or is stopping.
	 */
	public @Nullable DurableWork work() {
		WorkRunner running = this.runner;
		return (running != null) ? running.work() : null;
	}

	/** Does nothing if the application does not use durable methods. */
	@Override
	public void start() {
		if (isUsed()) {
			WorkRunner created = this.runners.getObject();
			created.start();
			this.runner = created;
			SpringTransactions joined = this.transactions;
			if (joined != null) {
				joined.start();
			}
		}
	}

	/** Running steps end before anything else stops, and another node continues. */
	@Override
	public void stop(Runnable callback) {
		WorkRunner stopping = this.runner;
		this.runner = null;
		SpringTransactions joined = this.transactions;
		if (joined != null) {
			joined.stop();
		}
		if (stopping != null) {
			stopping.stop().thenRun(callback);
		}
		else {
			callback.run();
		}
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public boolean isRunning() {
		return this.runner != null;
	}

}
