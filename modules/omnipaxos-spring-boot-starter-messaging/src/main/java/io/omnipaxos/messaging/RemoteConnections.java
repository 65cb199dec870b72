package io.omnipaxos.messaging;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.messaging.Presence.Connection;

/** The connections of the other instances, as they have announced them. Thread-safe. */
final class RemoteConnections {

	/** An instance that is silent for so long has crashed, or is cut off. */
	static final Duration EXPIRY = Duration.ofSeconds(30);

	private final Map<String, Instance> instances = new HashMap<>();

	/** A monotonic clock, in nanoseconds. */
	private final LongSupplier clock;

	RemoteConnections(LongSupplier clock) {
		this.clock = clock;
	}

	synchronized void apply(Presence update) {
		dropSilent();
		Instance instance = this.instances.computeIfAbsent(update.instance(), (name) -> new Instance());
		instance.complete &= update.number() == instance.number + 1;
		if (update.full() && !instance.complete) {
			instance.byId.clear();
			instance.byUser.clear();
			instance.complete = true;
		}
		instance.number = update.number();
		instance.lastUpdate = this.clock.getAsLong();
		update.closed().forEach(instance::remove);
		update.open().forEach(instance::put);
	}

	/** Returns whether an update of a running instance was missed. */
	synchronized boolean hasGaps() {
		return running().anyMatch((instance) -> !instance.complete);
	}

	synchronized Set<String> users() {
		return running().flatMap((instance) -> instance.byUser.keySet().stream()).collect(Collectors.toSet());
	}

	synchronized List<Connection> of(String user) {
		return running().flatMap((instance) -> instance.byUser.getOrDefault(user, Map.of()).values().stream()).toList();
	}

	private Stream<Instance> running() {
		dropSilent();
		return this.instances.values().stream();
	}

	private void dropSilent() {
		long now = this.clock.getAsLong();
		this.instances.values().removeIf((instance) -> now - instance.lastUpdate > EXPIRY.toNanos());
	}

	private static final class Instance {

		private final Map<String, Connection> byId = new HashMap<>();

		private final Map<String, Map<String, Connection>> byUser = new HashMap<>();

		private boolean complete;

		private long number;

		private long lastUpdate;

		void put(Connection connection) {
			remove(connection.id());
			this.byId.put(connection.id(), connection);
			this.byUser.computeIfAbsent(connection.user(), (user) -> new HashMap<>()).put(connection.id(), connection);
		}

		void remove(String id) {
			Connection old = this.byId.remove(id);
			if (old != null) {
				this.byUser.computeIfPresent(old.user(), (user, connections) -> {
					connections.remove(id);
					return connections.isEmpty() ? null : connections;
				});
			}
		}

	}

}
