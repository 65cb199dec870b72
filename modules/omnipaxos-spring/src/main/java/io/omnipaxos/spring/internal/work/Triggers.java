package io.omnipaxos.spring.internal.work;

import java.lang.reflect.Method;
import java.util.Map;

import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.work.Cron;
import io.omnipaxos.work.Steps;

import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.scheduling.annotation.Scheduled;

/** Checks the annotations that start a durable method. */
record Triggers(Method method) {

	private static final String ENQUEUE = "Move that annotation to another method, which calls work.enqueue";

	/** What would call a job directly, and what to do instead. */
	private static final Map<String, String> DIRECT = Map.of(Scheduled.class.getName(), "Use @Cron instead",
			Effect.class.getName(), ENQUEUE, OnEvents.class.getName(), ENQUEUE,
			"org.springframework.messaging.handler.annotation.MessageMapping", ENQUEUE,
			"org.springframework.web.bind.annotation.RequestMapping", ENQUEUE);

	static boolean hasSteps(Method method) {
		return method.getParameterCount() > 0
				&& method.getParameterTypes()[method.getParameterCount() - 1] == Steps.class;
	}

	/**
	 * Checks them.
	 * @throws IllegalStateException if they can't work, with the reason
	 */
	void check() {
		MergedAnnotations present = MergedAnnotations.from(this.method, SearchStrategy.TYPE_HIERARCHY);
		refuseIf(present.isPresent("org.springframework.transaction.event.TransactionalEventListener"),
				"is stored in the publisher's transaction, and runs after the commit. Use @EventListener instead of"
						+ " @TransactionalEventListener or @ApplicationModuleListener");
		DIRECT.forEach((annotation, remedy) -> {
			if (present.isPresent(annotation)) {
				refuseIf(!hasSteps(this.method), "would be called by @%s without being stored. %s"
					.formatted(present.get(annotation).getRoot().getType().getSimpleName(), remedy));
			}
		});
		if (present.isPresent(EventListener.class)) {
			checkListener(present.get(EventListener.class).synthesize());
		}
		else {
			refuseIf(this.method.getParameterCount() == 0 && !present.isPresent(Cron.class),
					"needs a parameter for its argument, unless it has @Cron or @EventListener");
		}
	}

	private void checkListener(EventListener listener) {
		refuseIf(this.method.getReturnType() != void.class,
				"runs later, so its result can't be published as an event. Make it void, and call publishEvent");
		if (this.method.getParameterCount() > 0) {
			Class<?> event = this.method.getParameterTypes()[0];
			refuseIf(ApplicationEvent.class.isAssignableFrom(event) || event == Object.class,
					"would have to store an ApplicationEvent with its source. Publish a record, and listen for its class");
			refuseIf(
					hasSteps(this.method) && (!listener.condition().isEmpty() || listener.classes().length > 0
							|| event.getTypeParameters().length > 0),
					"has Steps, so it can't select events by a condition, classes or type arguments. Select them in the method");
		}
	}

	private void refuseIf(boolean wrong, String reason) {
		if (wrong) {
			throw new IllegalStateException("The durable method %s %s".formatted(this.method, reason));
		}
	}

}
