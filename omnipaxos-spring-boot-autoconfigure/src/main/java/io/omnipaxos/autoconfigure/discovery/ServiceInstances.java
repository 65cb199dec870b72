package io.omnipaxos.autoconfigure.discovery;

import java.io.IOException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

import io.omnipaxos.http.Discovery;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/**
 * Finds instances in the registry that Spring Cloud uses, such as Consul.
 *
 * @param client asks the registry
 * @param service name of the application there
 * @param place where the streams of each instance arrive, except for the host
 * @param port port of the streams, or zero for the one in the registry
 * @param self returns what this instance registers, or {@code null} if that is not known
 */
record ServiceInstances(DiscoveryClient client, String service, StreamPlace place, int port,
		Supplier<@Nullable ServiceInstance> self) implements Discovery {

	static final String PREFIX = "service:";

	@Override
	public Collection<URI> addresses() throws IOException {
		List<ServiceInstance> instances = this.client.getInstances(this.service);
		if (instances.isEmpty()) {
			throw new IOException("the registry names none. It has to name instances that are not healthy yet, too");
		}
		return instances.stream().map(this::address).toList();
	}

	/** Eureka's server and client each cache their list for 30 seconds. */
	@Override
	public Optional<URI> ownAddress() {
		return Optional.ofNullable(this.self.get())
			.filter((own) -> own.getHost() != null && own.getPort() > 0)
			.map(this::address);
	}

	/** Eureka evicts no instance while it is in self-preservation. */
	@Override
	public boolean namesEndedInstances() {
		return true;
	}

	private URI address(ServiceInstance instance) {
		return this.place.at(instance.getHost(), (this.port > 0) ? this.port : instance.getPort());
	}

	@Override
	public String toString() {
		return PREFIX + this.service;
	}

}
