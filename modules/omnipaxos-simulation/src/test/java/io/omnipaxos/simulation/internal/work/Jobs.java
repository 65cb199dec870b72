package io.omnipaxos.simulation.internal.work;

import java.time.Duration;
import java.util.List;
import java.util.function.ToIntBiFunction;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/**
 * The durable method of one release.
 *
 * @param step runs a step with a name that no other work has
 */
public record Jobs(ToIntBiFunction<Steps, String> step) {

	@Durable(name = "job")
	public int run(Integer job, Steps steps) {
		int sum = this.step.applyAsInt(steps, job + " a")
				+ this.step.applyAsInt(steps.timeout(Duration.ofHours(1)), job + " b");
		sum += steps.call("part", "part", job, int.class);
		steps.sleep("nap", Duration.ofMillis(500));
		steps.await("go", Integer.class);
		for (int part : steps.atOnce(2)
			.perSecond(10)
			.all(List.of("c", "d", "e"), (name) -> this.step.applyAsInt(steps, job + " " + name))) {
			sum += part;
		}
		steps.next("note", Integer.class);
		if (steps.next("note", Integer.class, Duration.ZERO).isPresent()) {
			throw new IllegalStateException("A message has come twice");
		}
		return sum + this.step.applyAsInt(steps, job + " removed");
	}

	@Durable(name = "part", atOnce = Works.PARTS_AT_ONCE, perSecond = 10)
	public int part(Integer job, Steps steps) {
		return this.step.applyAsInt(steps, Works.PART + job + " a");
	}

}
