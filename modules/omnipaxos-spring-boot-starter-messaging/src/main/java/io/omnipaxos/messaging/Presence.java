package io.omnipaxos.messaging;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.springframework.messaging.simp.user.SimpSession;
import org.springframework.messaging.simp.user.SimpSubscription;

/**
 * What an instance tells the others about its users' connections. It travels as a
 * {@link Messages.JsonEvent}, which instances without this type ignore.
 *
 * @param instance identifies a process
 * @param number rises by one with each update, so that a receiver notices a loss
 * @param full whether this update and the next ones list all connections
 * @param asking whether the sender needs all connections of the others
 * @param open connections that are new or have changed
 * @param closed IDs of connections that have ended
 */
record Presence(String instance, long number, boolean full, boolean asking, List<Connection> open,
		List<String> closed) {

	static final String TYPE = "omnipaxos.presence";

	/** About the characters of an update, and at most those of a connection. */
	static final int MAX_LENGTH = 16_000;

	/** The characters that JSON adds to a connection or a subscription. */
	static final int OVERHEAD = 40;

	/**
	 * A WebSocket session.
	 *
	 * @param subscriptions their destinations by their IDs
	 */
	record Connection(String id, String user, Map<String, String> subscriptions) {

		/** The browser chooses its subscriptions, so those beyond a limit stay local. */
		static Connection of(String user, SimpSession session) {
			Map<String, String> subscriptions = new TreeMap<>();
			int room = MAX_LENGTH;
			for (SimpSubscription subscription : session.getSubscriptions()) {
				int length = length(subscription.getId(), subscription.getDestination());
				if (length <= room) {
					room -= length;
					subscriptions.put(subscription.getId(), subscription.getDestination());
				}
			}
			return new Connection(session.getId(), user, subscriptions);
		}

		int length() {
			return length(this.id, this.user) + this.subscriptions.entrySet()
				.stream()
				.mapToInt((subscription) -> length(subscription.getKey(), subscription.getValue()))
				.sum();
		}

		private static int length(String first, String second) {
			return OVERHEAD + first.length() + second.length();
		}

	}

}
