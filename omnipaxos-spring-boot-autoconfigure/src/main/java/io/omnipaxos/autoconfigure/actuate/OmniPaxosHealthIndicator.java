package io.omnipaxos.autoconfigure.actuate;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

import io.omnipaxos.core.ReplicaStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.inspect.PlainLogs;
import io.omnipaxos.node.internal.repair.Scrub;
import io.omnipaxos.node.internal.repair.SelfRepair;
import io.omnipaxos.node.internal.server.InstanceReport;
import io.omnipaxos.node.internal.server.Participants;
import io.omnipaxos.storage.jdbc.JdbcStorageFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/**
 * {@link HealthIndicator} for an OmniPaxos node. It is up if every log can decide and is
 * up to date, and every replicated state has applied its log. After that, a problem of a
 * log has to last for a moment, so that an election is not reported. During the start, it
 * is reported at once.
 *
 * @since 0.1.0
 */
public class OmniPaxosHealthIndicator extends AbstractHealthIndicator {

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final @Nullable StorageFactory storage;

	private final @Nullable SelfRepair repair;

	OmniPaxosHealthIndicator(OmniPaxosNode node, NodeHealth health, @Nullable StorageFactory storage,
			@Nullable SelfRepair repair) {
		super("Can't determine the health of OmniPaxos");
		this.node = node;
		this.health = health;
		this.storage = storage;
		this.repair = repair;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		boolean up = true;
		Map<String, Object> logs = new LinkedHashMap<>();
		for (ReplicatedLog<?> log : this.node.logs()) {
			HealthReason reason = this.health.reason(log);
			up &= reason == null || !reason.code().isDown();
			logs.put(log.name(), details(log, reason));
		}
		builder.status(up ? Status.UP : Status.DOWN)
			.withDetail("cluster", this.node.clusterName())
			.withDetail("pid", shown(this.node.config().server().pid()))
			.withDetail("logs", logs);
		if (!Participants.votersOf(this.node).isEmpty()) {
			builder.withDetail("disconnectedPeers", disconnectedPeers());
		}
		if (this.storage instanceof JdbcStorageFactory database) {
			database.isH2Protected().ifPresent((yes) -> builder.withDetail("h2ProtectedFromPowerCuts", yes));
		}
		if (this.repair != null) {
			builder.withDetail("repair", details(this.repair));
		}
	}

	private static Map<String, Object> details(SelfRepair repair) {
		Map<String, Object> details = new LinkedHashMap<>();
		Scrub.Result last = repair.scrub().last();
		details.put("scrub", (last != null) ? last.outcome().name().toLowerCase(Locale.ROOT) : "running");
		details.put("scrubAgeSeconds", repair.scrub().age().toSeconds());
		repair.damage().ifPresent((damage) -> details.put("damage", damage));
		repair.waiting().ifPresent((reason) -> details.put("waitsBecause", reason));
		return details;
	}

	/** Returns the members to which this node can't send messages, with the reasons. */
	private Map<String, String> disconnectedPeers() {
		Map<String, String> reasons = new LinkedHashMap<>();
		this.node.transport().connections().forEach((peer, connection) -> {
			if (!connection.connected() && this.node.configuration().nodes().contains(peer)) {
				reasons.put(this.node.nameOf(peer), connection.detail());
			}
		});
		return reasons;
	}

	/** Returns the number of a node, or its name if users don't know the number. */
	private Object shown(NodeId node) {
		String name = this.node.transport().names().get(node);
		return (name != null) ? name : node.value();
	}

	private Map<String, Object> details(ReplicatedLog<?> log, @Nullable HealthReason reason) {
		Map<String, Object> details = new LinkedHashMap<>();
		ReplicaStatus status = log.status();
		if (Participants.of(log).shareStorage()) {
			details.put("instances", Participants.of(log).instances().stream().map(InstanceReport::name).toList());
		}
		else {
			details.put("role", Participants.of(log).role());
		}
		log.leader().ifPresent((leader) -> details.put("leader", shown(leader)));
		details.put("decidedIndex", status.indexes().decided());
		String next = LogDescriptor.goesOnIn(status);
		if (next != null) {
			details.put("stopped", true);
			details.put("goesOnIn", next);
		}
		if (reason != null) {
			details.put("code", reason.code().toString());
			details.put("reason", reason.text());
		}
		PlainLogs.retentionWarning(log).ifPresent((warning) -> details.put("warning", warning));
		return details;
	}

}
