package io.omnipaxos.benchmarks.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** The clients of the benchmark against the real systems. */
@Tag("long")
class CallersTests {

	/** Enough for Tomcat to end a connection. */
	private static final int CALLS = 400;

	@TempDir
	private Path directory;

	@Test
	void bothRoutesOfTheStoreWriteAndRead() throws Exception {
		try (Nodes nodes = Nodes.ofStore(this.directory, List.of("-XX:TieredStopAtLevel=1"))) {
			nodes.awaitAnswers("/settle");

			check(nodes, (port) -> new HttpClient(port, "/kv/"));
			check(nodes, (port) -> new HttpClient(port, "/sql/"));
		}
	}

	@Test
	@EnabledIf("hasEtcd")
	void etcdWritesAndReads() throws Exception {
		try (Nodes nodes = Nodes.ofEtcd(this.directory)) {
			nodes.awaitAnswers("/health");

			check(nodes, EtcdClient::new);
		}
	}

	static boolean hasEtcd() {
		return Stream.of(System.getenv("PATH").split(":", -1)).anyMatch((bin) -> Files.exists(Path.of(bin, "etcd")));
	}

	private static void check(Nodes nodes, Client.Connector connector) throws Exception {
		try (Client client = connector.to(nodes.port(0))) {
			assertThat(client.get(Keys.of(0))).as("a missing key").isFalse();
			assertThat(client.put(Keys.of(0))).isTrue();
		}
		AtomicInteger left = new AtomicInteger(CALLS);

		Calls calls = new Callers(3, 50, 0).run(nodes, connector, new Keys(1), () -> left.getAndDecrement() > 0);

		assertThat(calls.done()).isEqualTo(CALLS);
	}

}
