package io.omnipaxos.simulation.internal.work;

import java.util.List;
import java.util.function.ToIntBiFunction;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.Steps;

/**
 * The method in another release: it has another order, one step more and one less.
 *
 * @param step runs a step with a name that no other work has
 */
public record NextJobs(ToIntBiFunction<Steps, String> step) {

	@Durable(name = "job")
	public int run(Integer job, Steps steps) {
		steps.await("go", Integer.class);
		int sum = steps.added("guarded") ? this.step.applyAsInt(steps, job + " guarded") : 0;
		sum += steps.next("note", Integer.class) + steps.call("part", "part", job, int.class);
		for (String name : List.of("d", "added", "c", "b", "a")) {
			sum += this.step.applyAsInt(steps, job + " " + name);
		}
		return sum;
	}

	@Durable(name = "part", atOnce = Works.PARTS_AT_ONCE, perSecond = 10)
	public int part(Integer job, Steps steps) {
		return this.step.applyAsInt(steps, Works.PART + job + " a");
	}

}
