package io.omnipaxos.released;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;

/** The methods of {@code OmniPaxos} that a simulation calls, in whichever release. */
public interface Core {

	void tick();

	void onMessage(Envelope envelope);

	void append(String text);

	long readBarrier();

	void takeOver();

	void snapshot();

	/** Proposes a stop-sign, after which the log continues with other quorums. */
	void changeQuorums(ClusterConfig like);

	boolean hasEffects();

	Effects drain();

	boolean onMessageDuringWrite(Envelope envelope);

	Effects drainDuringWrite();

	void written();

}
