package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.http.internal.founding.Greeting.Member;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.PeerDirectory;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.Transport.LocalNode;
import io.omnipaxos.node.TransportHandler;
import org.jspecify.annotations.Nullable;

/**
 * Answers the greetings of instances that look for a cluster, on a node whose settings
 * name its cluster. Thread-safe.
 */
public final class Welcome {

	private final GreetingExchange exchange;

	private final PeerDirectory directory;

	private final TransportHandler handler;

	private final @Nullable OtherCluster other;

	/**
	 * Creates the answers of a node.
	 * @param exchange carries greetings
	 * @param directory the node and its peers
	 * @param handler the node
	 * @param other notices another cluster of the same name, or {@code null} if this node
	 * does not look for one
	 */
	public Welcome(GreetingExchange exchange, PeerDirectory directory, TransportHandler handler,
			@Nullable OtherCluster other) {
		this.exchange = exchange;
		this.directory = directory;
		this.handler = handler;
		this.other = other;
	}

	/** Answers a greeting. */
	public void receive(PeerRequest request) throws IOException, StreamRefusedException {
		this.exchange.answer(request, this::answer);
	}

	/**
	 * Even without entries, others have to wait for this cluster instead of founding a
	 * second one: it starts as soon as its nodes run.
	 */
	private Greeting answer(Greeting greeting) {
		LocalNode self = this.directory.self();
		Map<NodeId, String> addresses = this.directory.whereabouts();
		Member own = Member.of(this.directory.configuration(), addresses, this.handler.logs(), true, "",
				!self.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX), null);
		return Greeting.ofNumbered(self.pid(), addresses.getOrDefault(self.pid(), ""),
				(this.other != null) ? this.other.greeted(greeting, own) : own);
	}

}
