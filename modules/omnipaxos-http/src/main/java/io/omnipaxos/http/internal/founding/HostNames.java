package io.omnipaxos.http.internal.founding;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;

/**
 * Names of instances, whose random numbers say nothing to users: those of their hosts, or
 * of their pods or containers. If several have the same name, their addresses are shown
 * instead. Thread-safe.
 */
final class HostNames {

	/** The last ones are remembered, as users may read about one that has ended. */
	private static final int MOST = 500;

	private final Map<NodeId, Place> places = new LinkedHashMap<>(16, 0.75F, true);

	/** Who has answered last with a name. */
	private final Map<String, NodeId> latest = new HashMap<>();

	/** Names that several running instances have. */
	private final Set<String> shared = new HashSet<>();

	private volatile Map<NodeId, String> names = Map.of();

	/** Returns the name of this host, or {@code null} if that is not known. */
	static @Nullable String own() {
		// The first two are those of a container, and of Windows.
		return Stream.of("HOSTNAME", "COMPUTERNAME")
			.map(System::getenv)
			.filter((name) -> name != null && !name.isBlank())
			.findFirst()
			.orElseGet(HostNames::lookUp);
	}

	private static @Nullable String lookUp() {
		try {
			return InetAddress.getLocalHost().getHostName();
		}
		catch (UnknownHostException ex) {
			return null;
		}
	}

	/** Takes the name of an instance at an address. */
	void learn(long pid, @Nullable String name, String address) {
		URI uri = URI.create(address);
		learn(new NodeId(pid), new Place((name != null) ? ForeignText.of(name) : uri.getHost(), uri.getAuthority()));
	}

	private synchronized void learn(NodeId node, Place place) {
		Place before = this.places.put(node, place);
		NodeId other = this.latest.put(place.host(), node);
		// One that answers again has not been replaced by the other.
		boolean found = before != null && !node.equals(other) && this.shared.add(place.host());
		if (place.equals(before) && !found) {
			return;
		}
		if (this.places.size() > MOST) {
			this.places.remove(this.places.keySet().iterator().next());
			Set<String> hosts = this.places.values().stream().map(Place::host).collect(Collectors.toSet());
			this.latest.keySet().retainAll(hosts);
			this.shared.retainAll(hosts);
		}
		Map<NodeId, String> all = new HashMap<>();
		this.places
			.forEach((one, where) -> all.put(one, this.shared.contains(where.host()) ? where.address() : where.host()));
		this.names = Map.copyOf(all);
	}

	/** Returns the names of all known instances. */
	Map<NodeId, String> all() {
		return this.names;
	}

	private record Place(String host, String address) {
	}

}
