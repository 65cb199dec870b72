package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;

import org.jspecify.annotations.Nullable;

import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;

/** An application with its node in a process. */
final class Server<S> {

	/**
	 * Five times the default, like the timeouts in ticks, because a simulation spends
	 * most of its time on ticks.
	 */
	private static final Duration TICK = Duration.ofMillis(50);

	/** Some pauses are longer than this, others are shorter. */
	private static final Duration NODE_LEASE = Duration.ofSeconds(2);

	private final StorageFactory storage;

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final Replicated<S> state;

	private final TextLog textLog;

	private final Timepiece.@Nullable Hands timepiece;

	private final @Nullable ClusterLocks locks;

	private final int release;

	private Runnable ending = () -> {
	};

	/**
	 * Creates a server.
	 * @param release release of the application, starting at 1
	 * @param begunIn returns the configuration in which a log was created
	 * @param builder has the settings, the storage and the transport of the node
	 * @param conduct checks the node
	 * @param service what else the application runs
	 */
	Server(Application<S> application, int release, ToIntFunction<String> begunIn, OmniPaxosNode.Builder builder,
			Conduct conduct, Archive archive, Table table, @Nullable Service service) {
		this.storage = conduct.storages();
		this.release = release;
		StateType<S> type = application.state().get();
		List<EntryType<?>> logs = new ArrayList<>(List.of(type.log(), TextLog.TYPE));
		if (application.locking()) {
			logs.add(ClusterLocks.log());
		}
		if (service != null) {
			logs.addAll(service.logs());
		}
		Timepiece later = (release >= Timepiece.FIRST_RELEASE) ? new Timepiece(release) : null;
		if (later != null) {
			logs.add(later.type().log());
		}
		builder.tickInterval(TICK).listener(conduct).snapshotEvery(20);
		logs.forEach((log) -> builder.log(log).begunIn(log.name(), begunIn.applyAsInt(log.name())));
		this.node = builder.build();
		this.health = new NodeHealth(this.node);
		this.timepiece = (later != null) ? later.on(this.node) : null;
		this.state = type.on(this.node);
		this.locks = application.locking() ? ClusterLocks.on(this.node, NODE_LEASE) : null;
		this.textLog = new TextLog(this.node, archive);
		Publishing<S, ?> publishing = application.publishing();
		if (publishing != null) {
			publishing.begin(this.state, table);
		}
	}

	/** Begins what else the application runs, before {@link #start}. */
	void begin(Service service, SimulatedProcess process) {
		this.ending = service.begin(process, this.node, locks(), this.release);
	}

	void start() {
		this.node.start();
	}

	void stop() {
		this.ending.run();
		this.node.stop(Duration.ofSeconds(2));
		this.storage.close();
	}

	/** Returns whether a log has failed. */
	boolean hasFailed() {
		return this.node.logs().stream().anyMatch((log) -> this.node.failure(log.name()) != null);
	}

	/** Checks the health of the node, and returns why it is down. */
	List<HealthReason> reasonsAgainst() {
		this.health.check();
		return this.node.logs()
			.stream()
			.map(this.health::reason)
			.filter(Objects::nonNull)
			.filter((reason) -> reason.code().isDown())
			.toList();
	}

	OmniPaxosNode node() {
		return this.node;
	}

	Replicated<S> state() {
		return this.state;
	}

	TextLog textLog() {
		return this.textLog;
	}

	ClusterLocks locks() {
		return Objects.requireNonNull(this.locks);
	}

	/** Returns the timepiece, which only later releases have. */
	Timepiece.Hands timepiece() {
		if (this.timepiece == null) {
			throw new Machine.UnreachableException("This release has no timepiece");
		}
		return this.timepiece;
	}

}
