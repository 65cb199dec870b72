package io.omnipaxos.messaging;

import java.util.List;
import java.util.Map;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.node.state.internal.FewEvents;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state. It has no fields: messages are its events, of which a state keeps
 * a limited number for listeners that are behind.
 */
final class Messages implements FewEvents {

	static StateType<Messages> type() {
		return StateType.of(Messages.class, Send.class).publishing(Send.class).named("omnipaxos.messages");
	}

	/** Copies and snapshots of the state hold each message about six times. */
	@Override
	public long roomForEvents() {
		return Runtime.getRuntime().maxMemory() / 32;
	}

	/**
	 * Both the command and its event.
	 *
	 * @param sender identifies a process
	 * @param sent time by the sender's clock, in milliseconds
	 */
	record Send(String sender, long sent, Content content) implements Command<Messages, Boolean> {

		@Override
		public Boolean applyTo(Messages messages, Applied at) {
			at.publish(this);
			return true;
		}

	}

	/** What is sent. It must not appear in logs. */
	sealed interface Content {

	}

	/**
	 * A message for the broker.
	 *
	 * @param session the WebSocket session, if the destination names it instead of a user
	 */
	@SuppressWarnings("ArrayRecordComponent")
	record Stomp(String destination, @Nullable String session, @Nullable String contentType,
			Map<String, List<String>> headers, byte[] payload) implements Content {
	}

	record JsonEvent(String type, String json) implements Content {
	}

}
