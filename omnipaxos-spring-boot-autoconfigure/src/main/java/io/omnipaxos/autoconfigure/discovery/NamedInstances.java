package io.omnipaxos.autoconfigure.discovery;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.omnipaxos.http.Discovery;
import io.omnipaxos.http.internal.address.Loopback;
import io.omnipaxos.support.internal.text.Urls;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Finds instances as {@code omnipaxos.cluster.discovery} says: at all addresses of a host
 * name, or at those of a list.
 */
final class NamedInstances implements Discovery {

	private static final Logger logger = LoggerFactory.getLogger(NamedInstances.class);

	private static final Pattern DNS = Pattern.compile("dns:([A-Za-z0-9_.-]+)(?::([0-9]{1,5}))?");

	private static final Pattern HOST = Pattern.compile("([A-Za-z0-9_.-]+|\\[[0-9A-Fa-f:.]+])(?::([0-9]{1,5}))?");

	private static final Set<String> SCHEMES = Set.of("http", "https");

	private static final int MAX_PORT = 65_535;

	private final String text;

	private final Lookup lookup;

	private final boolean onThisMachine;

	private NamedInstances(String text, boolean onThisMachine, Lookup lookup) {
		this.text = text;
		this.onThisMachine = onThisMachine;
		this.lookup = lookup;
	}

	/**
	 * Reads the setting.
	 * @param setting its value, in which a comma at the end means nothing
	 * @param place where the streams of each instance arrive, except for the host
	 * @param founders how many instances found a cluster at least
	 */
	static NamedInstances of(String setting, StreamPlace place, int founders) {
		String text = Urls.withoutLogin(setting).replaceFirst("\\s*,\\s*$", "");
		if (text.startsWith("service:")) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.discovery", text,
					"needs a registry of Spring Cloud, such as that of spring-cloud-starter-consul-discovery");
		}
		Matcher dns = DNS.matcher(text);
		if (dns.matches()) {
			DnsName name = new DnsName(dns.group(1));
			int port = port(dns);
			return new NamedInstances(text, dns.group(1).equalsIgnoreCase("localhost"),
					() -> name.addresses().stream().map((address) -> place.at(address, port)).toList());
		}
		List<URI> listed = Stream.of(text.split(",")).map(String::strip).map((one) -> address(one, place)).toList();
		// With the name of a service, all instances would have the same address.
		if (listed.size() == 1 && founders > 1) {
			throw new InvalidConfigurationPropertyValueException("omnipaxos.cluster.discovery", text,
					("is one address, but %s instances start a new cluster together. If this name has the addresses of all,"
							+ " write 'dns:' before it. Otherwise list them, such as kv-1:8080,kv-2:8080,kv-3:8080")
						.formatted(founders));
		}
		long different = listed.stream().distinct().count();
		if (different < founders) {
			logger.warn(
					"'omnipaxos.cluster.discovery' has {} addresses, but {} instances start a new cluster together. This"
							+ " instance can only join a running cluster. To start one, list all instances, or lower"
							+ " 'omnipaxos.cluster.founders'",
					different, founders);
		}
		return new NamedInstances(text, Loopback.areAll(listed), () -> listed);
	}

	private static URI address(String text, StreamPlace place) {
		Matcher host = HOST.matcher(text);
		try {
			URI address = host.matches() ? place.at(host.group(1), port(host))
					: new URI(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
			if (address.getHost() == null || !SCHEMES.contains(address.getScheme()) || address.getPort() > MAX_PORT) {
				throw invalid(text);
			}
			return (address.getRawPath().isEmpty() && !text.endsWith("/")) ? URI.create(address + place.path())
					: address;
		}
		catch (URISyntaxException | IllegalArgumentException ex) {
			throw invalid(text);
		}
	}

	private static int port(Matcher matcher) {
		int port = (matcher.group(2) != null) ? Integer.parseInt(matcher.group(2)) : 0;
		if (port > MAX_PORT) {
			throw invalid(matcher.group());
		}
		return port;
	}

	private static InvalidConfigurationPropertyValueException invalid(String text) {
		return new InvalidConfigurationPropertyValueException("omnipaxos.cluster.discovery", text,
				"must be 'dns:' and a host name, such as dns:shop-peers, or the addresses of all instances, such as"
						+ " kv-1:8080,kv-2:8080,kv-3:8080, without underscores");
	}

	/** Returns whether the setting only has loopback addresses, without any lookup. */
	boolean areOnThisMachine() {
		return this.onThisMachine;
	}

	@Override
	public Collection<URI> addresses() throws IOException {
		return this.lookup.addresses();
	}

	@Override
	public String toString() {
		return this.text;
	}

	/** Returns the addresses as they are known at present. */
	@FunctionalInterface
	private interface Lookup {

		List<URI> addresses() throws IOException;

	}

}
