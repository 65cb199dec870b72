package io.omnipaxos.benchmarks.sample;

import java.io.Closeable;
import java.io.IOException;

/** Uses one key on one node. All calls block, and throw if they fail. Thread-safe. */
interface StoreClient extends Closeable {

	void write() throws IOException;

	/** Makes a linearizable read. */
	void read() throws IOException;

	/** Opens a watch on its own connection, which reports each change from now on. */
	void watch(Runnable changed) throws IOException;

	interface Connector {

		StoreClient connect(String url) throws IOException;

	}

}
