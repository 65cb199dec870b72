package io.omnipaxos.autoconfigure.actuate;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.SubscriptionStatus.Condition;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.inspect.PlainLogs;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * {@link HealthIndicator} for the listeners of a node's logs: down if a listener has
 * failed and receives nothing more, or has been waiting at an entry for a while, but not
 * if it is only slow, an operator has paused it, or its log has not started yet. The logs
 * themselves are healthy then, so this is separate from {@link OmniPaxosHealthIndicator}.
 * The listener of a client, such as a browser, is left out once it has ended.
 */
class ListenersHealthIndicator extends AbstractHealthIndicator {

	private final OmniPaxosNode node;

	private final NodeHealth health;

	ListenersHealthIndicator(OmniPaxosNode node, NodeHealth health) {
		super("Can't determine the health of the listeners");
		this.node = node;
		this.health = health;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		boolean up = true;
		Map<String, List<SubscriptionDescriptor>> logs = new TreeMap<>();
		for (ReplicatedLog<?> log : this.node.logs()) {
			List<SubscriptionDescriptor> descriptors = new ArrayList<>();
			for (SubscriptionStatus status : PlainLogs.subscriptionsForHealth(log)) {
				up &= isWell(status) || (status.condition() == Condition.WAITING && isNew(log));
				descriptors.add(SubscriptionDescriptor.of(status));
			}
			if (!descriptors.isEmpty()) {
				logs.put(log.name(), descriptors);
			}
		}
		builder.status(up ? Status.UP : Status.DOWN).withDetail("logs", logs);
	}

	/**
	 * Such a log waits for a rolling upgrade, which would stop at a node that is down.
	 */
	private boolean isNew(ReplicatedLog<?> log) {
		HealthReason reason = this.health.reason(log);
		return reason != null && reason.code() == HealthCode.NEW_LOG;
	}

	/** Operators need not notice a short outage of a database. */
	private boolean isWell(SubscriptionStatus status) {
		Instant since = status.since();
		return since == null || status.condition() == Condition.FOLLOWING || status.condition() == Condition.PAUSED
				|| (status.condition() == Condition.WAITING
						&& Duration.between(since, Instant.now()).compareTo(this.node.tolerance()) <= 0);
	}

}
