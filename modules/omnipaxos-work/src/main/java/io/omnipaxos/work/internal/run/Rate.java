package io.omnipaxos.work.internal.run;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.internal.Claimant;

/** Makes the first step of a run count against {@link Durable#perSecond}. */
public interface Rate {

	void count(Claimant step);

}
