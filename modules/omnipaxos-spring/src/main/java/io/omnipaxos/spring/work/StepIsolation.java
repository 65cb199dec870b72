package io.omnipaxos.spring.work;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The isolation level of a transactional step. Spring ignores the level that a method
 * declares if the method joins a transaction. So a method that declares a stricter one
 * ends the step's transaction, and raises the level for the next one. For one thread.
 */
final class StepIsolation {

	private static final ThreadLocal<@Nullable StepIsolation> CURRENT = new ThreadLocal<>();

	private static final Set<Integer> JOINING = Set.of(TransactionDefinition.PROPAGATION_REQUIRED,
			TransactionDefinition.PROPAGATION_SUPPORTS, TransactionDefinition.PROPAGATION_MANDATORY,
			TransactionDefinition.PROPAGATION_NESTED);

	private final DataSource dataSource;

	/** Stricter levels have higher numbers, and the default has the lowest. */
	private int level;

	/** Tells the step's transaction from others that its code begins. */
	private @Nullable Object resource;

	private @Nullable RaisedException raised;

	StepIsolation(DataSource dataSource, int level) {
		this.dataSource = dataSource;
		this.level = level;
	}

	/**
	 * Has the interceptor of {@code @Transactional} report its methods. A transaction
	 * manager tells no listener that a transaction is joined. Outside of transactional
	 * steps, nothing changes.
	 */
	static void observe(TransactionAspectSupport interceptor) {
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
	 * @throws RaisedException if it needs a stricter level, whatever it has caught
	 */
	@Nullable String watch(Callable<@Nullable String> step) throws Exception {
		this.resource = TransactionSynchronizationManager.getResource(this.dataSource);
		this.raised = null;
		CURRENT.set(this);
		try {
			String result = step.call();
			checkNotRaised();
			return result;
		}
		catch (Exception ex) {
			checkNotRaised();
			throw ex;
		}
		finally {
			CURRENT.remove();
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
		if (joins && needed > this.level && needed > levelOfConnection()) {
			this.level = needed;
			this.raised = new RaisedException(method);
			throw this.raised;
		}
	}

	private int levelOfConnection() {
		return Objects.requireNonNull(new JdbcTemplate(this.dataSource).execute(Connection::getTransactionIsolation));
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
			if (declared != null && declared.getIsolationLevel() != TransactionDefinition.ISOLATION_DEFAULT) {
				StepIsolation step = CURRENT.get();
				if (step != null) {
					step.enter(method, declared);
				}
			}
			return declared;
		}

	}

}
