package io.omnipaxos.node.internal.inspect;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.omnipaxos.node.LogListener;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.SubscriptionStatus;
import io.omnipaxos.node.internal.follow.Subscriptions;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;

/**
 * What projections and health have to know about a plain log, which may also be a mock.
 */
public final class PlainLogs {

	private PlainLogs() {
	}

	/** Returns whether the log drops old entries by itself, or has done so. */
	public static boolean hasRetention(ReplicatedLog<?> log) {
		return log instanceof DefaultReplicatedLog<?> own && (own.retention() != null || own.expires());
	}

	/** Returns whether no snapshot keeps what it drops. */
	public static boolean expires(ReplicatedLog<?> log) {
		return log instanceof DefaultReplicatedLog<?> own && own.expires();
	}

	/** Returns how the retention of a log conflicts with a listener, if it does. */
	public static Optional<String> retentionWarning(ReplicatedLog<?> log) {
		return (log instanceof DefaultReplicatedLog<?> own) ? own.retentionWarning() : Optional.empty();
	}

	/** Counts a listener as the application's own if a condition holds on its caller. */
	public static void ownListenersIf(ReplicatedLog<?> log, BooleanSupplier settingUp) {
		if (log instanceof DefaultReplicatedLog<?> own) {
			own.followers().ownIf(settingUp);
		}
	}

	/** Lets a log count the entries that it keeps for a listener from a checkpoint. */
	public static <T> LogListener<T> resuming(LogListener<T> listener, Supplier<OptionalLong> checkpoint) {
		return Subscriptions.resuming(listener, checkpoint);
	}

	/** Returns its subscriptions, without those of clients that have ended. */
	public static List<SubscriptionStatus> subscriptionsForHealth(ReplicatedLog<?> log) {
		return (log instanceof DefaultReplicatedLog<?> own) ? own.followers().statusesForHealth(log.indexes().decided())
				: log.subscriptions();
	}

}
