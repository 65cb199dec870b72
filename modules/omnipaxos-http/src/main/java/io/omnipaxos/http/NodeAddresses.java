package io.omnipaxos.http;

import java.net.URI;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.text.Urls;
import org.jspecify.annotations.Nullable;

/**
 * The configured addresses of the nodes' web servers.
 *
 * @param named addresses of single nodes, which may include this one
 * @param pattern address of all other nodes, in which {@code {pid}} is replaced by their
 * pid, or {@code null}
 */
public record NodeAddresses(Map<NodeId, URI> named, @Nullable String pattern) {

	private static final String PID = "{pid}";

	public NodeAddresses {
		named = Map.copyOf(named);
		if (pattern != null && !pattern.contains(PID)) {
			throw new IllegalArgumentException(
					"All nodes would have the address %s. Add {pid} to it".formatted(Urls.withoutLogin(pattern)));
		}
	}

	/**
	 * Returns the address of a node without user and password, or {@code null} if none is
	 * configured.
	 */
	public @Nullable URI of(NodeId node) {
		URI address = this.named.get(node);
		if (address == null && this.pattern != null) {
			address = URI.create(this.pattern.replace(PID, Long.toString(node.value())));
		}
		return (address != null) ? URI.create(Urls.withoutLogin(address.toString())) : null;
	}

}
