package io.omnipaxos.spring.event;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ReflectionUtils;

/**
 * Checks whether a projection writes in the transaction of its position, as far as that
 * can be determined when the application starts.
 *
 * @param beans beans of the application
 * @param settings the projection
 * @param positions access to its position
 */
record TransactionCheck(ConfigurableListableBeanFactory beans, Projection settings, Positions positions) {

	private static final Set<Integer> LEAVING = Set.of(TransactionDefinition.PROPAGATION_REQUIRES_NEW,
			TransactionDefinition.PROPAGATION_NOT_SUPPORTED, TransactionDefinition.PROPAGATION_NEVER);

	/**
	 * Checks a method of the projection.
	 * @throws IllegalStateException if it would leave the transaction
	 */
	void checkMethod(AnnotatedMethod found) {
		Method method = found.method();
		TransactionAttribute transaction = new AnnotationTransactionAttributeSource(false)
			.getTransactionAttribute(method, found.type());
		if (transaction == null) {
			return;
		}
		if (LEAVING.contains(transaction.getPropagationBehavior())) {
			throw refusal(method, "would have another transaction: set the propagation of @Transactional to"
					+ " REQUIRED, or remove it");
		}
		String manager = transaction.getQualifier();
		if (manager != null && !manager.isEmpty() && BeanFactoryAnnotationUtils.qualifiedBeanOfType(this.beans,
				TransactionManager.class, manager) != this.positions.manager()) {
			throw refusal(method,
					"uses another transaction manager: write @Projection(name = \"%s\", transactionManager = \"%s\")"
						.formatted(this.settings.name(), manager));
		}
	}

	private IllegalStateException refusal(Method method, String reason) {
		return new IllegalStateException(
				"%s must run in the transaction that saves the position of the projection %s, but %s".formatted(method,
						this.settings.name(), reason));
	}

	/**
	 * Checks the data sources that are injected into a projection, directly or through
	 * other beans.
	 * @throws IllegalStateException if the one of its position is not among them
	 */
	void checkDataSources(String name, Object bean) {
		if (!this.settings.transactionManager().isEmpty()) {
			return;
		}
		Set<DataSource> reached = Collections.newSetFromMap(new IdentityHashMap<>());
		Object target = Objects.requireNonNullElse(AopProxyUtils.getSingletonTarget(bean), bean);
		ReflectionUtils.doWithFields(target.getClass(), (field) -> {
			// Objects in closed modules can't be inspected, and have no tables.
			if (field.trySetAccessible()) {
				add(field.get(target), reached);
			}
		});
		dependenciesOf(name).forEach((dependency) -> add(this.beans.getSingleton(dependency), reached));
		if (reached.isEmpty() || reached.contains(target(this.positions.dataSource()))) {
			return;
		}
		List<String> managers = Stream.of(this.beans.getBeanNamesForType(PlatformTransactionManager.class))
			.filter((manager) -> reached
				.contains(target(GuardedTransactions.dataSourceOf(this.beans.getBean(manager)))))
			.toList();
		throw new IllegalStateException(
				("The tables of the projection %s are in another database than its position, so one transaction"
						+ " can't change both: write @Projection(name = \"%s\", transactionManager = \"%s\")")
					.formatted(this.settings.name(), this.settings.name(), managers.isEmpty()
							? "name of a transaction manager for that data source" : managers.get(0)));
	}

	private static void add(@Nullable Object holder, Set<DataSource> reached) {
		if (holder instanceof DataSource dataSource) {
			reached.add(Objects.requireNonNull(target(dataSource)));
		}
		else if (holder != null && holder.getClass().getName().startsWith("org.springframework.jdbc.")) {
			DataSource dataSource = GuardedTransactions.dataSourceOf(holder);
			if (dataSource != null) {
				reached.add(Objects.requireNonNull(target(dataSource)));
			}
		}
	}

	/** Such a proxy takes part in the transactions of its target. */
	private static @Nullable DataSource target(@Nullable DataSource dataSource) {
		return (dataSource instanceof TransactionAwareDataSourceProxy proxy)
				? ((DelegatingDataSource) proxy).getTargetDataSource() : dataSource;
	}

	private Set<String> dependenciesOf(String bean) {
		Set<String> all = new HashSet<>();
		Deque<String> open = new ArrayDeque<>(List.of(bean));
		while (!open.isEmpty()) {
			for (String dependency : this.beans.getDependenciesForBean(open.remove())) {
				if (all.add(dependency)) {
					open.add(dependency);
				}
			}
		}
		return all;
	}

}
