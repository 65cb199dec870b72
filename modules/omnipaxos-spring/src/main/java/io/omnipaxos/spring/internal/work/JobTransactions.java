package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;

import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.OuterAdvice;
import io.omnipaxos.spring.internal.jdbc.GuardedTransactions;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.AdvisedJob;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.NoRollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

/**
 * Turns the {@code @Transactional} of a job into the options of its step. The method then
 * joins the transaction of that step, which also stores that the job is done.
 */
record JobTransactions(ConfigurableListableBeanFactory beans) {

	private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_MANDATORY);

	private static final Set<Integer> SEPARATE = Set.of(TransactionDefinition.PROPAGATION_REQUIRES_NEW,
			TransactionDefinition.PROPAGATION_NESTED);

	/**
	 * Returns what sets the options.
	 * @throws IllegalStateException if the job could not change tables exactly once
	 */
	UnaryOperator<Steps> optionsOf(AnnotatedMethod job, Object bean) {
		AnnotationTransactionAttributeSource source = new AnnotationTransactionAttributeSource(false);
		source.setEmbeddedValueResolver(new EmbeddedValueResolver(this.beans));
		TransactionAttribute declared = source.getTransactionAttribute(job.method(), job.type());
		if (declared == null) {
			throw refusal(job, "has no transaction, so its changes could commit twice. Spring does not apply the"
					+ " @Transactional of a class to a method that it inherits. Annotate the method instead");
		}
		if (declared.isReadOnly()) {
			return UnaryOperator.identity();
		}
		if (SEPARATE.contains(declared.getPropagationBehavior())) {
			throw refusal(job, "already gets a new transaction. Remove the propagation from its @Transactional");
		}
		if (!JOINING.contains(declared.getPropagationBehavior())) {
			return UnaryOperator.identity();
		}
		check(job, declared);
		int isolation = declared.getIsolationLevel();
		int timeout = declared.getTimeout();
		UnaryOperator<Steps> options = (steps) -> {
			Steps timed = (timeout > 0) ? steps.timeout(Duration.ofSeconds(timeout)) : steps;
			return (isolation != TransactionDefinition.ISOLATION_DEFAULT) ? timed.inTransaction(isolation)
					: timed.inTransaction();
		};
		return OuterAdvice.of(this.beans, bean, job)
			.<UnaryOperator<Steps>>map((advice) -> new Advised(options, advice))
			.orElse(options);
	}

	private void check(AnnotatedMethod job, TransactionAttribute declared) {
		if (declared instanceof RuleBasedTransactionAttribute rules
				&& rules.getRollbackRules().stream().anyMatch(NoRollbackRuleAttribute.class::isInstance)) {
			throw refusal(job, "is rolled back and retried after every exception. Instead of naming one in its"
					+ " @Transactional, catch it in the method");
		}
		PlatformTransactionManager primary = this.beans.getBeanProvider(PlatformTransactionManager.class).getIfUnique();
		String qualifier = declared.getQualifier();
		boolean usable = primary != null
				&& ClassUtils.isPresent("org.springframework.jdbc.core.JdbcTemplate", getClass().getClassLoader())
				&& GuardedTransactions.dataSourceOf(primary) != null
				&& (!StringUtils.hasText(qualifier) || primary.equals(BeanFactoryAnnotationUtils
					.qualifiedBeanOfType(this.beans, TransactionManager.class, qualifier)));
		if (!usable) {
			throw refusal(job, "can only be @Transactional with the primary transaction manager, of JDBC or JPA."
					+ " Otherwise, let it call a @Transactional method of another bean, which may then run twice");
		}
	}

	private static IllegalStateException refusal(AnnotatedMethod job, String reason) {
		return new IllegalStateException("The job %s %s".formatted(job.method(), reason));
	}

	private record Advised(UnaryOperator<Steps> options,
			OuterAdvice advice) implements UnaryOperator<Steps>, AdvisedJob {

		@Override
		public Steps apply(Steps steps) {
			return this.options.apply(steps);
		}

		@Override
		public @Nullable Object call(Callable<@Nullable Object> bean, Transaction transaction) throws Exception {
			return this.advice.call(bean, transaction::run, UnaryOperator.identity());
		}

	}

}
