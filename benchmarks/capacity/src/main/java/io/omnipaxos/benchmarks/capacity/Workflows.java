package io.omnipaxos.benchmarks.capacity;

import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/** The methods of the {@link Kind kinds}. */
class Workflows {

	private static final Duration MONTH = Duration.ofDays(30);

	private static final String RECEIPT = "r".repeat(90);

	@Durable(name = "backlog", perSecond = 1)
	void backlog(String value, Steps steps) {
		steps.run("export", String.class, (key) -> RECEIPT);
	}

	@Durable(name = "sleeping")
	void sleeping(String value, Steps steps) {
		steps.run("pay", String.class, (key) -> RECEIPT);
		steps.run("ship", String.class, (key) -> RECEIPT);
		steps.sleep("return period", MONTH);
	}

	@Durable(name = "finished")
	String finished(String value, Steps steps) {
		return value;
	}

	@Durable(name = "approval")
	Instant approval(String value, Steps steps) {
		steps.await("approval", Boolean.class);
		return steps.run("ship", Instant.class, (key) -> Instant.now());
	}

	@Durable(name = "children")
	void children(String value, Steps steps) {
		steps.all(IntStream.range(0, 100).boxed().toList(),
				(part) -> steps.call("part " + part, Workflows::idle, value.repeat(10), String.class));
	}

	@Durable(name = "idle")
	String idle(String value, Steps steps) {
		steps.sleep("pause", MONTH);
		return RECEIPT;
	}

	@Durable(name = "results")
	void results(String value, Steps steps) {
		steps.run("render", String.class, (key) -> value.repeat(20));
		steps.sleep("pause", MONTH);
	}

	@Durable(name = "turns")
	public void turns(Instant turn, Steps steps) {
		steps.run("report", String.class, (key) -> Shop.VALUE.repeat(100));
		steps.sleep("pause", MONTH);
	}

}
