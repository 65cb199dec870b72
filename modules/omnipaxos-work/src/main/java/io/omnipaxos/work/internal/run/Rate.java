package io.omnipaxos.work.internal.run;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.internal.Claimant;

/** Makes the first step of a run count against {@link Durable#perSecond}. */
public interface Rate {

	/**
	 * Returns when the step may begin.
	 * @throws Unwind if it is not to begin any more
	 */
	void count(Journal journal, Branch current, Claimant step);

}
