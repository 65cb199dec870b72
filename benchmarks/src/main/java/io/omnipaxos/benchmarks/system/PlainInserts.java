package io.omnipaxos.benchmarks.system;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * What an application does without a log: one {@code INSERT} and commit for each request,
 * in one round trip. Each thread has a connection and a prepared statement.
 */
final class PlainInserts implements ReplicatedSystem {

	/** Further requests wait, as at a pool. PostgreSQL allows 100 by default. */
	private static final int CONNECTIONS = 64;

	/** The request that a thread made while it completed one, which saves a hand-off. */
	private static final ThreadLocal<Queue<Request>> FOLLOWING = new ThreadLocal<>();

	private final List<Connection> connections = new ArrayList<>();

	private final ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);

	private final BlockingQueue<Request> waiting = new LinkedBlockingQueue<>();

	PlainInserts(String url) throws SQLException {
		for (int i = 0; i < CONNECTIONS; i++) {
			this.connections.add(DriverManager.getConnection(url));
		}
		try (Statement statement = this.connections.get(0).createStatement()) {
			statement.execute("create table request (id bigserial primary key, data bytea not null)");
		}
		for (Connection connection : this.connections) {
			PreparedStatement insert = connection.prepareStatement("insert into request (data) values (?)");
			this.threads.execute(() -> serve(insert));
		}
	}

	private void serve(PreparedStatement insert) {
		Queue<Request> own = new ArrayDeque<>();
		FOLLOWING.set(own);
		try {
			while (true) {
				execute(insert, own.isEmpty() ? this.waiting.take() : own.remove());
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private static void execute(PreparedStatement insert, Request request) {
		try {
			insert.setBytes(1, request.entry);
			insert.executeUpdate();
			request.completion.completed(null);
		}
		catch (SQLException ex) {
			request.completion.completed(ex);
		}
	}

	@Override
	public boolean leads() {
		return true;
	}

	@Override
	public void append(byte[] entry, Completion completion) {
		Queue<Request> own = FOLLOWING.get();
		((own != null && this.waiting.isEmpty()) ? own : this.waiting).add(new Request(entry, completion));
	}

	@Override
	public void close() throws IOException {
		this.threads.shutdownNow();
		try {
			for (Connection connection : this.connections) {
				connection.close();
			}
		}
		catch (SQLException ex) {
			throw new IOException(ex);
		}
	}

	private static final class Request {

		private final byte[] entry;

		private final Completion completion;

		Request(byte[] entry, Completion completion) {
			this.entry = entry;
			this.completion = completion;
		}

	}

}
