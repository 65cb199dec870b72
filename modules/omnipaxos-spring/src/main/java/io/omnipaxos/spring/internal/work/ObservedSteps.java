package io.omnipaxos.spring.internal.work;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import io.micrometer.observation.transport.SenderContext;
import io.omnipaxos.work.StepTracing;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Observes each step of a work as {@code omnipaxos.work.step}, and refuses those in a
 * transaction of their method.
 *
 * @param registry registry of the application
 */
public record ObservedSteps(ObservationRegistry registry) implements StepTracing {

	private static final boolean WITH_TRANSACTIONS = ClassUtils.isPresent(
			"org.springframework.transaction.support.TransactionSynchronizationManager",
			ObservedSteps.class.getClassLoader());

	@Override
	public Map<String, String> start(String id, String method) {
		Map<String, String> trace = new HashMap<>();
		SenderContext<Map<String, String>> context = new SenderContext<>(
				(carrier, name, value) -> trace.put(name, value), Kind.PRODUCER);
		context.setCarrier(trace);
		observation("omnipaxos.work.start", "start " + method, context, id, method).observe(() -> {
		});
		return trace;
	}

	/**
	 * The transaction is rolled back when the method waits, but the result of the step is
	 * stored, so that it would not run again.
	 */
	@Override
	public @Nullable String refusal(String step) {
		return (WITH_TRANSACTIONS && TransactionSynchronizationManager.isActualTransactionActive())
				? "'%s' was called in a transaction, which ends when the method waits. Begin and end it in the step"
					.formatted(step)
				: null;
	}

	@Override
	public <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
			Callable<T> call) throws Exception {
		ReceiverContext<Map<String, String>> context = new ReceiverContext<>((carrier, name) -> trace.get(name),
				Kind.CONSUMER);
		context.setCarrier(trace);
		return observation("omnipaxos.work.step", step, context, id, method).observeChecked(call::call);
	}

	private Observation observation(String name, String label, Observation.Context context, String id, String method) {
		return Observation.createNotStarted(name, () -> context, this.registry)
			.contextualName(label)
			.lowCardinalityKeyValue("method", method)
			.highCardinalityKeyValue("work", id);
	}

}
