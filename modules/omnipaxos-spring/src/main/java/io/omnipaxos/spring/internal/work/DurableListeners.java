package io.omnipaxos.spring.internal.work;

import java.lang.reflect.Method;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Consumer;

import io.omnipaxos.work.Durable;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Lets an event start a {@link Durable @Durable} method with {@code @EventListener},
 * instead of calling it. The start is stored on the publisher's thread, and so in its
 * transaction.
 */
public final class DurableListeners implements EventListenerFactory, Ordered {

	private final BeanFactory beans;

	/** Creates one for the beans of an application. */
	public DurableListeners(BeanFactory beans) {
		this.beans = beans;
	}

	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public boolean supportsMethod(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, Durable.class);
	}

	@Override
	public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
		DurableMethods methods = this.beans.getBean(DurableMethods.class);
		Consumer<Object> start = (event) -> methods.enqueue(ClassUtils.getUserClass(type), method, event);
		return Triggers.hasSteps(method)
				? new WorkflowListener(ResolvableType.forMethodParameter(method, 0, type).toClass(), start)
				: new JobListener(beanName, type, method, start);
	}

	/** Spring selects its events as for any other listener. */
	private static final class JobListener extends ApplicationListenerMethodAdapter {

		private final Consumer<Object> start;

		JobListener(String beanName, Class<?> type, Method method, Consumer<Object> start) {
			super(beanName, type, method);
			this.start = start;
		}

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

		@Override
		protected @Nullable Object doInvoke(@Nullable Object... arguments) {
			this.start.accept((arguments.length > 0) ? Objects.requireNonNull(arguments[0]) : Instant.now());
			return null;
		}

	}

	/** Spring's adapter refuses a method with a second parameter. */
	private record WorkflowListener(Class<?> type,
			Consumer<Object> start) implements ApplicationListener<PayloadApplicationEvent<?>> {

		@Override
		public boolean supportsAsyncExecution() {
			return false;
		}

		@Override
		public void onApplicationEvent(PayloadApplicationEvent<?> event) {
			if (this.type.isInstance(event.getPayload())) {
				this.start.accept(event.getPayload());
			}
		}

	}

}
