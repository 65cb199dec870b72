package io.omnipaxos.benchmarks.cluster;

import java.io.IOException;
import java.nio.file.Path;

import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;

/** A PostgreSQL server for all instances. */
final class SharedDatabase implements AutoCloseable {

	private final DatabaseServer server;

	private final Thread stopper = new Thread(this::stop);

	SharedDatabase(Path directory) throws IOException {
		this.server = DatabaseServer.postgreSql(directory, FreePorts.take());
		Runtime.getRuntime().addShutdownHook(this.stopper);
	}

	String url() {
		return this.server.url();
	}

	private void stop() {
		try {
			this.server.close();
		}
		catch (IOException ex) {
			throw new IllegalStateException("PostgreSQL has not stopped", ex);
		}
	}

	@Override
	public void close() {
		Runtime.getRuntime().removeShutdownHook(this.stopper);
		stop();
	}

}
