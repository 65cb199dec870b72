package io.omnipaxos.spring.internal.work;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * The isolation level of a transactional step. Spring ignores the level that a method
 * declares if the method joins a transaction. So a method that declares a stricter one
 * ends the step's transaction, and raises the level for the next one. For one thread.
 */
final class StepIsolation {

	private static final ScopedValue<StepIsolation> CURRENT = ScopedValue.newInstance();

	private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_MANDATORY,
			TransactionDefinition.PROPAGATION_NESTED);

	private static final String REPOSITORY = "org.springframework.data.repository.Repository";

	private final DataSource dataSource;

	/** Stricter levels have higher numbers, and the default has the lowest. */
	private int level;

	/** Tells the step's transaction from others that its code begins. */
	private @Nullable Object resource;

	private @Nullable RaisedException raised;

	/** That of the current transaction. */
	private int actual;

	StepIsolation(DataSource dataSource, int level) {
		this.dataSource = dataSource;
		this.level = level;
	}

	/**
	 * Has the interceptors of {@code @Transactional} report their methods. A transaction
	 * manager tells no listener that a transaction is joined. Outside of transactional
	 * steps, nothing changes.
	 */
	static void observe(ListableBeanFactory beans) {
		beans.getBeanProvider(TransactionAspectSupport.class).forEach(StepIsolation::observe);
		if (beans instanceof ConfigurableBeanFactory factory
				&& ClassUtils.isPresent(REPOSITORY, factory.getBeanClassLoader())) {
			factory.addBeanPostProcessor(new LazyRepositories());
			Stream
				.of(beans.getBeanNamesForType(ClassUtils.resolveClassName(REPOSITORY, factory.getBeanClassLoader()),
						false, false))
				.filter(factory::containsSingleton)
				.forEach((name) -> observeProxy(beans.getBean(name)));
		}
	}

	/** Each repository of Spring Data has its own interceptor, which is not a bean. */
	private static void observeProxy(@Nullable Object bean) {
		if (bean instanceof Advised proxy) {
			for (Advisor advisor : proxy.getAdvisors()) {
				if (advisor.getAdvice() instanceof TransactionAspectSupport interceptor) {
					observe(interceptor);
				}
			}
			observeProxy(AopProxyUtils.getSingletonTarget(bean));
		}
	}

	private static void observe(TransactionAspectSupport interceptor) {
		TransactionAttributeSource source = interceptor.getTransactionAttributeSource();
		if (source != null && !(source instanceof Observed)) {
			interceptor.setTransactionAttributeSource(new Observed(source));
		}
	}

	int get() {
		return this.level;
	}

	/**
	 * Calls a step in the current transaction.
	 * @param usual returns the level of the data source. That may take a statement, which
	 * must not come between those of the step
	 * @throws RaisedException if it needs a stricter level, whatever it has caught
	 */
	@Nullable String watch(IntSupplier usual, Callable<@Nullable String> step) throws Exception {
		this.actual = (this.level != TransactionDefinition.ISOLATION_DEFAULT) ? this.level : usual.getAsInt();
		this.resource = TransactionSynchronizationManager.getResource(this.dataSource);
		this.raised = null;
		try {
			String result = ScopedValue.where(CURRENT, this).call(step::call);
			checkNotRaised();
			return result;
		}
		catch (Exception ex) {
			checkNotRaised();
			throw ex;
		}
	}

	private void checkNotRaised() {
		if (this.raised != null) {
			throw this.raised;
		}
	}

	private void enter(Method method, TransactionDefinition declared) {
		boolean joins = JOINING.contains(declared.getPropagationBehavior())
				&& Objects.equals(this.resource, TransactionSynchronizationManager.getResource(this.dataSource));
		int needed = declared.getIsolationLevel();
		if (joins && needed > this.level && needed > this.actual) {
			this.level = needed;
			this.raised = new RaisedException(method);
			throw this.raised;
		}
	}

	private static final class LazyRepositories implements BeanPostProcessor {

		@Override
		public Object postProcessAfterInitialization(Object bean, String name) {
			observeProxy(bean);
			return bean;
		}

	}

	/** The step has to run again, in a transaction with the raised level. */
	static final class RaisedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		RaisedException(Method method) {
			super(("%s declares a stricter isolation than its step has, so the step runs again."
					+ " To avoid that, pass the level to steps.inTransaction")
				.formatted(method));
		}

	}

	/** The interceptor asks for the attribute before each call of a method. */
	private record Observed(TransactionAttributeSource source) implements TransactionAttributeSource {

		@Override
		public boolean isCandidateClass(Class<?> targetClass) {
			return this.source.isCandidateClass(targetClass);
		}

		@Override
		public @Nullable TransactionAttribute getTransactionAttribute(Method method, @Nullable Class<?> targetClass) {
			TransactionAttribute declared = this.source.getTransactionAttribute(method, targetClass);
			if (declared != null && declared.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT
					&& CURRENT.isBound()) {
				CURRENT.get().enter(method, declared);
			}
			return declared;
		}

	}

}
