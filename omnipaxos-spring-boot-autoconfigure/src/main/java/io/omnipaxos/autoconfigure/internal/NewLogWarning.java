package io.omnipaxos.autoconfigure.internal;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.env.Environment;

/**
 * Warns if a starter is in use while its log waits for the other instances to be
 * upgraded. Health stays up then, because a rolling update would stop at this instance.
 */
public final class NewLogWarning extends Lookout {

	private static final Logger logger = LoggerFactory.getLogger(NewLogWarning.class);

	private static final String WARNING = "The {} starter does not work yet. Its new log {} starts once the other"
			+ " instances have it, too. Until then, {}. Finish the update. To avoid this, add the starter with"
			+ " '{}=false', and remove that setting in the next release";

	/** By the names of their logs. */
	private static final Map<String, Starter> STARTERS = Map.of( //
			"omnipaxos.buckets", new Starter("bucket4j", "calls of rate limits fail"), //
			"omnipaxos.caches", new Starter("cache", "caches are bypassed, and evictions fail"), //
			"omnipaxos.messages", new Starter("messaging", "messages reach only the browsers at this instance"), //
			"omnipaxos.sessions", new Starter("session", "requests that need a session get a 503"));

	private final OmniPaxosNode node;

	private final NodeHealth health;

	/** The logs of enabled starters, until they start or get a warning. */
	private final Set<String> watched = new HashSet<>();

	private final Map<String, Long> waitingSince = new HashMap<>();

	public NewLogWarning(OmniPaxosNode node, NodeHealth health, ScheduledExecutorService scheduler,
			Environment environment) {
		super(scheduler, health.checkInterval());
		this.node = node;
		this.health = health;
		STARTERS.forEach((log, starter) -> {
			if (environment.getProperty(starter.property(), Boolean.class, true)) {
				this.watched.add(log);
			}
		});
	}

	@Override
	protected void look() {
		this.node.logs().stream().filter((log) -> this.watched.contains(log.name())).forEach(this::check);
	}

	/** While a node starts, any log may seem to wait for a moment. */
	private void check(ReplicatedLog<?> log) {
		Starter starter = STARTERS.get(log.name());
		if (starter == null || log.leader().isPresent()) {
			this.watched.remove(log.name());
			return;
		}
		if (!waits(log)) {
			this.waitingSince.remove(log.name());
			return;
		}
		long since = this.waitingSince.computeIfAbsent(log.name(), (name) -> System.nanoTime());
		if (System.nanoTime() - since > this.node.tolerance().toNanos()) {
			this.watched.remove(log.name());
			logger.warn(WARNING, starter.name(), log.name(), starter.consequence(), starter.property());
		}
	}

	/** Health may take longer to tell a new log from one without a majority. */
	private boolean waits(ReplicatedLog<?> log) {
		HealthReason reason = this.health.reason(log);
		return (reason != null && reason.code() == HealthCode.NEW_LOG)
				|| this.node.logs().stream().anyMatch((other) -> other.leader().isPresent());
	}

	private record Starter(String name, String consequence) {

		String property() {
			return "omnipaxos.%s.enabled".formatted(this.name);
		}

	}

}
