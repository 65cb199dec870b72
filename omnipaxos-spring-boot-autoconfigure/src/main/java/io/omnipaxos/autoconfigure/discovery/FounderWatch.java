package io.omnipaxos.autoconfigure.discovery;

import java.time.Duration;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.LivenessState;
import org.springframework.context.ApplicationContext;

/**
 * Has the platform restart an instance that founded a cluster with others, and then never
 * reached a majority of them. It has no entry, so nothing is lost, and after a restart it
 * searches for a cluster again.
 */
final class FounderWatch extends Lookout {

	/** The interval is a second, and the node has started before the first check. */
	static final int PATIENCE_CHECKS = 30;

	private static final Logger logger = LoggerFactory.getLogger(FounderWatch.class);

	private final OmniPaxosNode node;

	private final ApplicationContext application;

	private int checks;

	private boolean served;

	FounderWatch(OmniPaxosNode node, ScheduledExecutorService scheduler, ApplicationContext application) {
		super(scheduler, Duration.ofSeconds(1));
		this.node = node;
		this.application = application;
	}

	@Override
	protected void look() {
		if (this.served) {
			return;
		}
		this.checks++;
		this.served = this.node.logs().isEmpty() || this.node.logs().stream().anyMatch(this::keeps);
		if (this.served && this.checks > PATIENCE_CHECKS) {
			AvailabilityChangeEvent.publish(this.application, LivenessState.CORRECT);
		}
		else if (!this.served && this.checks == PATIENCE_CHECKS) {
			logger.error("This instance has started in cluster '{}', but never reached a majority of its voters {}."
					+ " Restart it, so that it searches for a cluster again: it has no data yet. Platforms that check"
					+ " the liveness state do so automatically", this.node.clusterName(),
					this.node.configuration().nodes());
			AvailabilityChangeEvent.publish(this.application, LivenessState.BROKEN);
		}
	}

	/** After a promise, a disk would only return to the same cluster. */
	private boolean keeps(ReplicatedLog<?> log) {
		ReplicaStatus status = log.status();
		return status.connectivity().leader() || log.indexes().accepted() > 0
				|| (!this.node.isInMemory() && !status.promise().equals(Ballot.NONE));
	}

}
