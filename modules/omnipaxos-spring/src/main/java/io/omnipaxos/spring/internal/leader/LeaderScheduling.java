package io.omnipaxos.spring.internal.leader;

import java.lang.reflect.Method;
import java.util.stream.Stream;

import io.micrometer.observation.ObservationRegistry;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.MethodAnnotations;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;

/**
 * Schedules {@code @Scheduled} methods as Spring does, and {@link OnLeader @OnLeader}
 * methods also if they take their lock: Spring refuses all that have an argument.
 */
final class LeaderScheduling extends ScheduledAnnotationBeanPostProcessor {

	private final ScheduledTaskRegistrar registrar;

	LeaderScheduling() {
		this(new ScheduledTaskRegistrar());
	}

	private LeaderScheduling(ScheduledTaskRegistrar registrar) {
		super(registrar);
		this.registrar = registrar;
	}

	@Override
	protected Runnable createRunnable(Object target, Method method, @Nullable String qualifier) {
		return OnLeaderMethod.takesLockAlone(method)
				? new Call(target, AopUtils.selectInvocableMethod(method, target.getClass()), qualifier, this.registrar)
				: super.createRunnable(target, method, qualifier);
	}

	/** Passes no lock, because the bean's proxy inserts it. */
	private static final class Call extends ScheduledMethodRunnable {

		private final ScheduledTaskRegistrar registrar;

		Call(Object target, Method method, @Nullable String qualifier, ScheduledTaskRegistrar registrar) {
			super(target, method, qualifier, () -> ObservationRegistry.NOOP);
			this.registrar = registrar;
		}

		/** Observed as other scheduled methods are. */
		@Override
		public void run() {
			ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(getTarget(), getMethod());
			ObservationRegistry registry = this.registrar.getObservationRegistry();
			ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
				.observation(null, new DefaultScheduledTaskObservationConvention(), () -> context,
						(registry != null) ? registry : ObservationRegistry.NOOP)
				.observe(() -> {
					ReflectionUtils.makeAccessible(getMethod());
					ReflectionUtils.invokeMethod(getMethod(), getTarget(), (Object) null);
					context.setComplete(true);
				});
		}

	}

	/**
	 * Replaces Spring's own bean post-processor for {@code @Scheduled}, if there is one,
	 * and if a method may take its lock. That has to be decided before any bean exists,
	 * and the declared type of a bean may hide such a method. So it is enough that the
	 * application may have locks.
	 */
	static final class Registrar implements BeanDefinitionRegistryPostProcessor {

		private static final String PROCESSOR = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

		@Override
		public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
			if (registry instanceof ConfigurableListableBeanFactory beans) {
				replaceIfNeeded(beans);
			}
		}

		static void replaceIfNeeded(ConfigurableListableBeanFactory beans) {
			if (beans instanceof BeanDefinitionRegistry registry && registry.containsBeanDefinition(PROCESSOR)
					&& !beans.containsSingleton(PROCESSOR) && isSprings(registry.getBeanDefinition(PROCESSOR))
					&& isNeeded(beans)) {
				registry.removeBeanDefinition(PROCESSOR);
				RootBeanDefinition own = new RootBeanDefinition(LeaderScheduling.class);
				own.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
				registry.registerBeanDefinition(PROCESSOR, own);
			}
		}

		private static boolean isNeeded(ListableBeanFactory beans) {
			String[] locks = BeanFactoryUtils.beanNamesForTypeIncludingAncestors(beans, ClusterLocks.class, true,
					false);
			return locks.length > 0 || Stream.of(beans.getBeanNamesForType(Object.class, true, false))
				.map((name) -> beans.getType(BeanFactoryUtils.transformedBeanName(name), false))
				.anyMatch(Registrar::mayNeed);
		}

		/**
		 * An unknown type may hide the locks. A role counts even without locks, so that
		 * the start fails for the right reason.
		 */
		private static boolean mayNeed(@Nullable Class<?> type) {
			try {
				return type == null || type == Object.class || MethodAnnotations.contain(type, OnLeader.class);
			}
			catch (IllegalStateException ex) {
				// The class lacks an optional library, so its methods are unknown.
				return true;
			}
		}

		private static boolean isSprings(BeanDefinition definition) {
			return "scheduledAnnotationProcessor".equals(definition.getFactoryMethodName())
					|| ScheduledAnnotationBeanPostProcessor.class.getName().equals(definition.getBeanClassName());
		}

	}

}
