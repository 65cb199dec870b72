package io.omnipaxos.playground.launcher;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Commands that the user can type next, in the shell of this system. */
final class Hints {

	/**
	 * In Windows PowerShell, "curl" is another command. No proxy reaches this machine.
	 */
	private static final String CURL = (Platform.WINDOWS ? "curl.exe" : "curl")
			+ (Stream.of("http_proxy", "all_proxy", "ALL_PROXY")
				.anyMatch((name) -> !System.getenv().getOrDefault(name, "").isEmpty()) ? " --noproxy \"*\"" : "");

	private static final String LAUNCHER = Platform.WINDOWS ? ".\\run-cluster.cmd" : "./run-cluster";

	private static final String TOUR = """

			The nodes are running: %s. See them in a browser:

			  %s

			Now type, in another terminal, and watch the page:

			%s
			Then look around:

			%s
			%s
			Data and log files: %s. Ctrl-C stops all of them.
			""";

	private Hints() {
	}

	static String tour(List<Node> nodes, int size) {
		Node first = nodes.get(0);
		Node second = nodes.get(1 % nodes.size());
		Node last = nodes.get(nodes.size() - 1);
		String writeAndRead = line(CURL + " -X PUT -d 42 " + first.port().url("/kv/answer"),
				"write at node " + first.id()) + line(get(second, "/kv/answer"), "read it at node " + second.id());
		String look = line(get(last, "/kv"), "everything, at node " + last.id())
				+ line(get(first, "/actuator/health"), "UP: the node has a leader, and is up to date")
				+ line(get(first, "/actuator/omnipaxos"), "who leads, how far the log is");
		String restart = LAUNCHER + ((size != Options.USUAL_SIZE) ? " --nodes " + size : "") + " restart " + last.id();
		String fail = line(kill(last), "node %s, without warning: the others continue".formatted(last.id()))
				+ line(restart, "start it again");
		return TOUR.formatted(nodes.stream().map((node) -> node.port().address()).collect(Collectors.joining(", ")),
				first.port().url("/"), writeAndRead, look, fail, first.data());
	}

	private static String line(String command, String effect) {
		return "  " + command + " ".repeat(Math.max(CURL.length() + 48 - command.length(), 0)) + "  " + effect + "\n";
	}

	private static String get(Node node, String path) {
		return CURL + " " + node.port().url(path);
	}

	private static String kill(Node node) {
		return Platform.WINDOWS ? "taskkill /F /PID " + node.recordedProcess().map(ProcessHandle::pid).orElse(0L)
				: "kill -9 $(cat %s)".formatted(node.file("pid"));
	}

	/** On Windows, the quotes are those of cmd. */
	static String add(Node node) {
		String json = Platform.WINDOWS ? "\"{\\\"add\\\": \\\"%s\\\"}\"" : "'{\"add\": \"%s\"}'";
		return "%s -H \"Content-Type: application/json\" -d %s %s".formatted(CURL, json.formatted(node.id()),
				new Port(1).url("/actuator/omnipaxos"));
	}

	static String ownerOf(int port) {
		if (Platform.WINDOWS) {
			return "netstat -ano | findstr :" + port;
		}
		return System.getProperty("os.name").equals("Linux") ? "ss -ltnp 'sport = :%s'".formatted(port)
				: "lsof -i :" + port;
	}

	static String start() {
		return LAUNCHER;
	}

}
