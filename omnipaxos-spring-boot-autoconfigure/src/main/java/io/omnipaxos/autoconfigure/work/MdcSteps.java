package io.omnipaxos.autoconfigure.work;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

import io.omnipaxos.support.internal.text.ForeignText;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.work.StepTracing;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Puts the ID and the method of a job or workflow into the MDC of its steps.
 *
 * @param keys those that are taken from the starter's MDC, which may have personal data
 */
record MdcSteps(List<String> keys) implements StepTracing {

	private static final String PREFIX = "mdc.";

	@Override
	public Map<String, String> start(String id, String method) {
		Map<String, String> stored = new HashMap<>();
		this.keys.forEach((key) -> Optional.ofNullable(MDC.get(key)).ifPresent((one) -> stored.put(PREFIX + key, one)));
		return stored;
	}

	@Override
	public <T extends @Nullable Object> T step(String id, String method, String step, Map<String, String> trace,
			Callable<T> call) throws Exception {
		Map<String, String> before = Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of());
		try {
			this.keys.forEach((key) -> Optional.ofNullable(trace.get(PREFIX + key))
				.ifPresent((one) -> MDC.put(key, LogLines.escape(one))));
			MDC.put("workId", ForeignText.of(id));
			MDC.put("workMethod", method);
			return call.call();
		}
		finally {
			MDC.setContextMap(before);
		}
	}

}
