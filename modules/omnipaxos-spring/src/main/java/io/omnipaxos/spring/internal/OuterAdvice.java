package io.omnipaxos.spring.internal;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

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

	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable Call> current = new ThreadLocal<>();

	private final AnnotatedMethod found;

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

	/**
	 * Calls the method through its advice.
	 * @param proxy calls the bean's proxy
	 * @param transaction is called whenever the advice proceeds, which it need not do
	 * @throws Exception also if the last transaction has failed, and the advice has
	 * swallowed that
	 */
	public @Nullable Object call(Callable<@Nullable Object> proxy, Transaction transaction) throws Exception {
		Call call = new Call(transaction);
		this.current.set(call);
		try {
			Object result = proxy.call();
			if (call.failure != null) {
				throw asException(call.failure);
			}
			return result;
		}
		finally {
			this.current.remove();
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

		private @Nullable Throwable failure;

		Call(Transaction transaction) {
			this.transaction = transaction;
		}

	}

	private final class Boundary extends StaticMethodMatcherPointcut implements MethodInterceptor {

		boolean isOf(OuterAdvice advice) {
			return advice.equals(OuterAdvice.this);
		}

		@Override
		public boolean matches(Method method, Class<?> type) {
			return AopUtils.getMostSpecificMethod(method, type).equals(OuterAdvice.this.found.method());
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Call call = OuterAdvice.this.current.get();
			if (call == null) {
				return invocation.proceed();
			}
			// The method may call itself through its proxy.
			OuterAdvice.this.current.remove();
			call.failure = null;
			try {
				return call.transaction.run(() -> proceed((ProxyMethodInvocation) invocation));
			}
			catch (Throwable ex) {
				call.failure = ex;
				throw ex;
			}
			finally {
				OuterAdvice.this.current.set(call);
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
