package io.omnipaxos.http.internal.address;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.regex.Pattern;

import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletRequestWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Recognises requests from this machine. Host names are not resolved.
 */
public final class Loopback {

	private static final Pattern IPV4 = Pattern.compile("127(\\.[0-9]{1,3}){3}");

	private static final Pattern BRACKETS_AND_ZONE = Pattern.compile("[\\[\\]]|%.*");

	private Loopback() {
	}

	/** Returns whether a text is a loopback address. Host names return false. */
	static boolean isAddress(@Nullable String address) {
		if (address == null) {
			return false;
		}
		String bare = BRACKETS_AND_ZONE.matcher(address).replaceAll("");
		if (bare.indexOf(':') < 0) {
			return IPV4.matcher(bare).matches();
		}
		try {
			// In brackets, the host can only be an address, so it is never resolved.
			return InetAddress.getByName("[" + bare + "]").isLoopbackAddress();
		}
		catch (UnknownHostException ex) {
			// The text is not an address.
			return false;
		}
	}

	/**
	 * Returns whether all of these web servers are on this machine, as in a local test
	 * cluster.
	 */
	public static boolean areAll(Collection<URI> addresses) {
		return addresses.stream()
			.map(URI::getHost)
			.allMatch((host) -> "localhost".equalsIgnoreCase(host) || isAddress(host));
	}

	/**
	 * Returns whether a request was sent from this machine to this machine. A header may
	 * have changed the addresses that the request reports, so those of the connection
	 * have to be loopback addresses, too.
	 */
	public static boolean carries(ServletRequest request) {
		ServletRequest layer = request;
		while (isAddress(layer.getLocalAddr()) && isAddress(layer.getRemoteAddr())) {
			if (!(layer instanceof ServletRequestWrapper wrapper)) {
				return true;
			}
			layer = wrapper.getRequest();
		}
		return false;
	}

}
