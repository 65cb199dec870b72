package io.omnipaxos.autoconfigure.actuate;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.support.internal.text.Urls;
import org.jspecify.annotations.Nullable;

/**
 * Reads which nodes to add and remove, as operators write them: {@code 4}, {@code 4, 5}
 * or {@code 4=http://kv-4:8080}. A pid may also be the end of a name, such as
 * {@code kv-4}, or have the form of log messages, such as {@code n4}. (Spring Boot does
 * not pass lists or objects to an endpoint.)
 */
final class MemberChangeText {

	private static final Pattern NODE = Pattern.compile("(?:n|[A-Za-z][A-Za-z0-9-]*-)?([0-9]{1,18})");

	private static final Pattern BETWEEN = Pattern.compile("[\\s,;]+");

	private static final Pattern AROUND_EQUALS = Pattern.compile("\\s*=\\s*");

	private MemberChangeText() {
	}

	/**
	 * Reads a change.
	 * @param add nodes to add, or {@code null}
	 * @param remove nodes to remove, or {@code null}
	 * @throws IllegalArgumentException if the text is invalid, with the reason
	 */
	static MemberChange read(@Nullable String add, @Nullable String remove) {
		Map<NodeId, String> removed = nodes(remove);
		if (removed.values().stream().anyMatch((address) -> !address.isEmpty())) {
			throw new IllegalArgumentException("A node that is removed needs no address, only its pid");
		}
		return new MemberChange(nodes(add), removed.keySet());
	}

	private static Map<NodeId, String> nodes(@Nullable String typed) {
		Map<NodeId, String> nodes = new TreeMap<>();
		for (String part : parts(typed)) {
			String[] pidAndAddress = part.split("=", 2);
			NodeId node = node(pidAndAddress[0]);
			String address = (pidAndAddress.length > 1) ? address(node, pidAndAddress[1]) : "";
			if (nodes.put(node, address) != null) {
				throw new IllegalArgumentException("Node %s is named twice".formatted(node.value()));
			}
		}
		return nodes;
	}

	private static List<String> parts(@Nullable String typed) {
		String text = (typed != null) ? AROUND_EQUALS.matcher(typed.strip()).replaceAll("=") : "";
		return BETWEEN.splitAsStream(text).filter((part) -> !part.isEmpty()).toList();
	}

	private static NodeId node(String typed) {
		Matcher node = NODE.matcher(typed.strip());
		if (!node.matches() || Long.parseLong(node.group(1)) == 0) {
			throw new IllegalArgumentException(
					("Name nodes by their pids, such as \"4\" or \"4,5\", or a new one with its address:"
							+ " \"4=http://kv-4:8080\", and not \"%s\"")
						.formatted(typed));
		}
		return new NodeId(Long.parseLong(node.group(1)));
	}

	private static String address(NodeId node, String typed) {
		try {
			URI address = URI.create(typed.strip());
			if (address.getHost() != null
					&& ("http".equals(address.getScheme()) || "https".equals(address.getScheme()))) {
				return Urls.withoutLogin(address.toString());
			}
		}
		catch (IllegalArgumentException ex) {
			// Refused below, like other invalid addresses.
		}
		throw new IllegalArgumentException(
				"The address of node %s must be that of its web server, such as http://kv-%s:8080, and not \"%s\""
					.formatted(node.value(), node.value(), Urls.withoutLogin(typed)));
	}

}
