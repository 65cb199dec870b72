package io.omnipaxos.spring.internal;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.aspectj.AspectJPrecedenceInformation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.ExposeInvocationInterceptor;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.StaticMethodMatcherPointcut;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.transaction.interceptor.TransactionInterceptor;

/**
 * The advice that Spring runs around the transaction of a method, such as an aspect that
 * selects a tenant or takes a lock. The library must begin its own transaction for the
 * method inside that advice. So it adds an interceptor to the bean's proxy, which does
 * nothing when the application calls the method. Thread-safe.
 */
public final class OuterAdvice {

	private static final Logger logger = LoggerFactory.getLogger(OuterAdvice.class);

	/** Empty while the method itself runs. */
	private final ScopedValue<Optional<Call>> current = ScopedValue.newInstance();

	private final AnnotatedMethod found;

	private final AtomicBoolean warned = new AtomicBoolean();

	private volatile AdvicePlace place = AdvicePlace.AROUND;

	private OuterAdvice(AnnotatedMethod found) {
		this.found = found;
	}

	/** Returns that of a method, if it has any, and its proxy is not frozen. */
	public static Optional<OuterAdvice> of(ConfigurableBeanFactory beans, Object bean, AnnotatedMethod found) {
		OuterAdvice advice = new OuterAdvice(found);
		String target = ScopedProxyUtils.getTargetBeanName(found.bean());
		if (!beans.containsLocalBean(target)) {
			return Optional.of(advice).filter((one) -> one.intercept(bean));
		}
		// A scope replaces the instance that has the advice.
		beans.addBeanPostProcessor(new BeanPostProcessor() {
			@Override
			public Object postProcessAfterInitialization(Object instance, String name) {
				if (name.equals(target)) {
					advice.intercept(instance);
				}
				return instance;
			}
		});
		return Optional.of(advice).filter((one) -> one.intercept(beans.getBean(target)));
	}

	/** Adds the interceptor, and returns whether it is needed and present. */
	private boolean intercept(Object bean) {
		List<Link> chain = chainOf(bean);
		if (chain.stream().anyMatch((link) -> link.advisor().getAdvice() instanceof Boundary one && one.isOf(this))) {
			return true;
		}
		int outer = countOuter(chain.stream().map(Link::advisor).toList());
		Link last = (outer > 0) ? chain.get(outer - 1) : null;
		if (last == null || last.proxy().isFrozen()) {
			return false;
		}
		this.place = Collections.max(chain.stream()
			.limit(outer)
			.map((link) -> AdvicePlace.of(link.advisor().getAdvice(), this.found))
			.toList());
		Boundary boundary = new Boundary();
		last.proxy()
			.addAdvisor(last.proxy().indexOf(last.advisor()) + 1, new DefaultPointcutAdvisor(boundary, boundary));
		return true;
	}

	/**
	 * Returns the advisors of the method in all proxies of a bean, the outermost first.
	 */
	private List<Link> chainOf(Object bean) {
		List<Link> chain = new ArrayList<>();
		for (Object one = bean; one instanceof Advised proxy; one = AopProxyUtils.getSingletonTarget(one)) {
			for (Advisor advisor : proxy.getAdvisors()) {
				if (advisor instanceof PointcutAdvisor selective
						&& !(advisor.getAdvice() instanceof ExposeInvocationInterceptor)
						&& selective.getPointcut().getMethodMatcher().matches(this.found.method(), this.found.type())) {
					chain.add(new Link(proxy, advisor));
				}
			}
		}
		return chain;
	}

	/**
	 * Without {@code @Transactional}, the transaction begins where that annotation would
	 * begin it by default: before the aspects that have no order.
	 */
	private static int countOuter(List<Advisor> chain) {
		boolean declared = chain.stream().anyMatch((one) -> one.getAdvice() instanceof TransactionInterceptor);
		return (int) chain.stream()
			.takeWhile((one) -> declared ? !(one.getAdvice() instanceof TransactionInterceptor)
					: !(one instanceof AspectJPrecedenceInformation aspect
							&& aspect.getOrder() == Ordered.LOWEST_PRECEDENCE))
			.count();
	}

	/** Returns the place that suits all of the advice. */
	public AdvicePlace place() {
		return this.place;
	}

	/**
	 * Calls the method through its advice.
	 * @param proxy calls the bean's proxy
	 * @param transaction is called whenever the advice proceeds on this thread, which it
	 * need not do
	 * @param swallowed returns what to throw if the last transaction has failed, and the
	 * advice has swallowed that
	 */
	public @Nullable Object call(Callable<@Nullable Object> proxy, Transaction transaction,
			UnaryOperator<Exception> swallowed) throws Exception {
		Call call = new Call(transaction);
		Object result = ScopedValue.where(this.current, Optional.of(call)).call(proxy::call);
		if (call.failure != null) {
			throw swallowed.apply(asException(call.failure));
		}
		if (!call.proceeded) {
			warnOfBypass();
		}
		return result;
	}

	/**
	 * Transactions are recognized by their order when a call is repeated. Those on other
	 * threads have no reliable order, so taking them over could lose one.
	 */
	private void warnOfBypass() {
		if (this.warned.compareAndSet(false, true)) {
			logger.warn("The advice of {} has returned without proceeding on the calling thread. That is fine if it has"
					+ " skipped the method. If it runs the method on another thread, or past the proxy, the changes can"
					+ " commit twice after a failure. To have them commit once, proceed on the same thread",
					this.found.method());
		}
	}

	private static Exception asException(Throwable thrown) {
		if (thrown instanceof Error error) {
			throw error;
		}
		return (thrown instanceof Exception exception) ? exception : new UndeclaredThrowableException(thrown);
	}

	/** Runs the rest of a call in a transaction of the library. */
	@FunctionalInterface
	public interface Transaction {

		@Nullable Object run(Callable<@Nullable Object> method) throws Exception;

	}

	private record Link(Advised proxy, Advisor advisor) {
	}

	private static final class Call {

		private final Transaction transaction;

		private boolean proceeded;

		private @Nullable Throwable failure;

		Call(Transaction transaction) {
			this.transaction = transaction;
		}

	}

	private final class Boundary extends StaticMethodMatcherPointcut implements MethodInterceptor {

		boolean isOf(OuterAdvice advice) {
			return advice.equals(OuterAdvice.this);
		}

		/** Either method may be a bridge, as for a method of a package-private class. */
		@Override
		public boolean matches(Method method, Class<?> type) {
			return AopUtils.getMostSpecificMethod(method, type)
				.equals(AopUtils.getMostSpecificMethod(OuterAdvice.this.found.method(), type));
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Call call = OuterAdvice.this.current.orElse(Optional.empty()).orElse(null);
			if (call == null) {
				return invocation.proceed();
			}
			call.proceeded = true;
			call.failure = null;
			try {
				// The method may call itself through its proxy.
				return ScopedValue.where(OuterAdvice.this.current, Optional.empty())
					.call(() -> call.transaction.run(() -> proceed((ProxyMethodInvocation) invocation)));
			}
			catch (Throwable ex) {
				call.failure = ex;
				throw ex;
			}
		}

		/** A transaction may be repeated, and each invocation can only proceed once. */
		private static @Nullable Object proceed(ProxyMethodInvocation invocation) throws Exception {
			try {
				return invocation.invocableClone().proceed();
			}
			catch (Throwable ex) {
				throw asException(ex);
			}
		}

	}

}
