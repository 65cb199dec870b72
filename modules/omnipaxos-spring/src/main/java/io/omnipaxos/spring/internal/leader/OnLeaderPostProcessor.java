package io.omnipaxos.spring.internal.leader;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.MethodAnnotations;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AbstractBeanFactoryAwareAdvisingPostProcessor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.util.ClassUtils;

/**
 * Intercepts {@link OnLeader @OnLeader} methods, before a transaction starts for them.
 */
final class OnLeaderPostProcessor extends AbstractBeanFactoryAwareAdvisingPostProcessor {

	private static final long serialVersionUID = 1L;

	/**
	 * Creates the processor.
	 * @param roles only created when a method is called
	 */
	OnLeaderPostProcessor(Supplier<LeaderRoles> roles) {
		this.advisor = new DefaultPointcutAdvisor(new AnnotationMatchingPointcut(null, OnLeader.class, true),
				new Guard(roles));
		setBeforeExistingAdvisors(true);
		// Runs before the post-processor of @Scheduled, which calls the bean that it
		// receives.
		setOrder(LOWEST_PRECEDENCE - 1);
	}

	@Override
	protected boolean isEligible(Class<?> type) {
		return MethodAnnotations.contain(type, OnLeader.class) && super.isEligible(type);
	}

	/** Includes beans whose class is only known now. */
	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
		if (isEligible(type)) {
			// Throws an exception if a method can't be intercepted.
			OnLeaderMethod.in(ClassUtils.getUserClass(type));
		}
		return super.postProcessAfterInitialization(bean, beanName);
	}

	private record Guard(Supplier<LeaderRoles> roles,
			Map<Method, OnLeaderMethod> methods) implements MethodInterceptor {

		Guard(Supplier<LeaderRoles> roles) {
			this(roles, new ConcurrentHashMap<>());
		}

		@Override
		public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
			Class<?> target = (invocation.getThis() != null) ? AopUtils.getTargetClass(invocation.getThis()) : null;
			OnLeaderMethod method = this.methods.computeIfAbsent(
					AopUtils.getMostSpecificMethod(invocation.getMethod(), target),
					(called) -> Objects.requireNonNull(OnLeaderMethod.of(called)));
			return this.roles.get().run(method, (lock) -> {
				if (method.lockArgument() >= 0) {
					invocation.getArguments()[method.lockArgument()] = lock;
				}
				return invocation.proceed();
			});
		}

	}

}
