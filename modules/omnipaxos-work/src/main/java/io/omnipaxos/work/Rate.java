package io.omnipaxos.work;

import io.omnipaxos.work.internal.Claimant;

/** Makes the first step of a run count against {@link Durable#perSecond}. */
interface Rate {

	/**
	 * Returns when the step may begin.
	 * @throws Unwind if it is not to begin any more
	 */
	void count(Journal journal, Branch current, Claimant step);

}
