package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import static org.awaitility.Awaitility.await;

/**
 * A counter outside of the cluster, which nodes read and then increase: at
 * {@code /NODE/TOKEN} with GET and PUT. It stores the highest fencing token so far, and
 * refuses lower ones.
 */
final class Ledger implements AutoCloseable {

	private static final int OK = 200;

	private static final int CONFLICT = 409;

	private final HttpServer server;

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final Map<Integer, Runnable> atNextRead = new ConcurrentHashMap<>();

	/** The node of each accepted write. */
	private final List<Integer> writers = new ArrayList<>();

	private final List<String> lost = new ArrayList<>();

	private long highest;

	/** The node with the highest token. */
	private int holder;

	private int refused;

	Ledger() {
		try {
			this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.server.setExecutor(this.threads);
		this.server.createContext("/", this::handle);
		this.server.start();
	}

	String url() {
		return "http://127.0.0.1:" + this.server.getAddress().getPort();
	}

	private void handle(HttpExchange exchange) throws IOException {
		String[] path = exchange.getRequestURI().getPath().split("/");
		int node = Integer.parseInt(path[1]);
		String written = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
		int count = take(node, Long.parseLong(path[2]), written);
		Runnable trouble = written.isEmpty() ? this.atNextRead.remove(node) : null;
		if (trouble != null) {
			trouble.run();
		}
		byte[] answer = Integer.toString(count).getBytes(StandardCharsets.UTF_8);
		// A node that was suspended would find a closed connection.
		exchange.getResponseHeaders().set("Connection", "close");
		exchange.sendResponseHeaders((count < 0) ? CONFLICT : OK, answer.length);
		exchange.getResponseBody().write(answer);
		exchange.close();
	}

	/** Returns the count, or -1 for a node whose token is too low. */
	private synchronized int take(int node, long token, String written) {
		if (token < this.highest) {
			this.refused++;
			return -1;
		}
		if (token == this.highest && this.holder != 0 && node != this.holder) {
			this.lost.add("nodes %s and %s have the token %s".formatted(this.holder, node, token));
		}
		this.highest = token;
		this.holder = node;
		if (!written.isEmpty()) {
			this.writers.add(node);
			if (Integer.parseInt(written) != this.writers.size()) {
				this.lost.add("node %s wrote %s, token %s, as number %s".formatted(node, written, token,
						this.writers.size()));
			}
		}
		return this.writers.size();
	}

	/** Runs an action on a node between its next read and the following write. */
	void atNextRead(int node, Runnable trouble) {
		this.atNextRead.put(node, trouble);
		await().until(() -> !this.atNextRead.containsKey(node));
	}

	/** Waits until a node writes, and returns it. */
	int awaitWriter() {
		return awaitWriterOtherThan(0, Duration.ofSeconds(30));
	}

	/** Waits until another node writes, and returns it. */
	int awaitWriterOtherThan(int node, Duration within) {
		int before = written();
		return await().atMost(within).until(() -> writerSince(before, node), (writer) -> writer > 0);
	}

	private synchronized int written() {
		return this.writers.size();
	}

	private synchronized int writerSince(int count, int node) {
		return this.writers.stream().skip(count).filter((writer) -> writer != node).findFirst().orElse(0);
	}

	/** Returns how often a node used a token that was too low. */
	synchronized int refused() {
		return this.refused;
	}

	/** Returns writes that ignored a previous one, and tokens that two nodes had. */
	synchronized List<String> lost() {
		return List.copyOf(this.lost);
	}

	@Override
	public void close() {
		this.server.stop(0);
		this.threads.shutdownNow();
	}

}
