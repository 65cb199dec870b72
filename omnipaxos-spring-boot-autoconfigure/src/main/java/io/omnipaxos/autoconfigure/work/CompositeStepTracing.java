package io.omnipaxos.autoconfigure.work;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import io.omnipaxos.work.StepTracing;
import org.jspecify.annotations.Nullable;

/**
 * Uses several as one. The first is the outermost, and each gets what all have stored.
 *
 * @param all is first asked when it is needed, because its beans may depend on the runner
 */
record CompositeStepTracing(Supplier<List<StepTracing>> all) implements StepTracing {

	@Override
	public Map<String, String> start(String id, String method) {
		Map<String, String> trace = new HashMap<>();
		this.all.get().forEach((one) -> trace.putAll(one.start(id, method)));
		trace.values().removeIf(Objects::isNull);
		return trace;
	}

	@Override
	public @Nullable String refusal(String step) {
		return this.all.get()
			.stream()
			.map((one) -> one.refusal(step))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	@Override
	public <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
			Callable<T> call) throws Exception {
		List<StepTracing> tracings = this.all.get();
		Callable<T> outer = call;
		for (int i = tracings.size() - 1; i >= 0; i--) {
			StepTracing one = tracings.get(i);
			Callable<T> inner = outer;
			outer = () -> one.step(id, method, step, trace, inner);
		}
		return outer.call();
	}

}
