package io.omnipaxos.node;

import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

import io.omnipaxos.core.message.Envelope;

/**
 * Drops some messages. Unlike with a link that is {@linkplain LocalNetwork#cut cut}, the
 * nodes still count as connected.
 */
final class LossyTransport extends TransportDecorator {

	private final BiPredicate<String, Envelope> lost;

	private LossyTransport(Transport transport, BiPredicate<String, Envelope> lost) {
		super(transport);
		this.lost = lost;
	}

	/**
	 * Returns a decorator for {@link TestCluster#decorating}.
	 * @param lost is asked once for each message, with its log, by the sender's thread
	 */
	static UnaryOperator<Transport> losing(BiPredicate<String, Envelope> lost) {
		return (transport) -> new LossyTransport(transport, lost);
	}

	@Override
	public void send(String log, List<Envelope> messages) {
		super.send(log, messages.stream().filter((message) -> !this.lost.test(log, message)).toList());
	}

}
