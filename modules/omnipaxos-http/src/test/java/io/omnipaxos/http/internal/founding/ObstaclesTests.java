package io.omnipaxos.http.internal.founding;

import java.io.IOException;
import java.net.ConnectException;
import java.nio.channels.UnresolvedAddressException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import javax.net.ssl.SSLHandshakeException;

import io.omnipaxos.http.internal.founding.Gathering.Step.Wait;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ObstaclesTests {

	private static final String OWN = "http://10.0.0.1:8080";

	private final Obstacles obstacles = new Obstacles("shop", "dns:shop", 3);

	@Test
	void eachObstacleIsExplainedOnceItTakesLongerThanUsual() {
		for (Wait obstacle : Wait.values()) {
			Obstacles one = new Obstacles("shop", "dns:shop", 3);
			assertThat(one.explain(obstacle, OWN, List.of(), 0)).isNull();
			assertThat(one.explain(obstacle, OWN, List.of(), Obstacles.USUAL)).isNotNull();
			assertThat(one.explain(obstacle, OWN, List.of(), Obstacles.USUAL + 1)).isNull();
			assertThat(one.explain(obstacle, OWN, List.of(), Obstacles.USUAL + Obstacles.REPEATED)).isNotNull();
		}
	}

	@Test
	void obstaclesThatTakeTurnsAreExplained() {
		assertThat(this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), 0)).isNull();
		assertThat(this.obstacles.explain(Wait.FOR_AGREEMENT, OWN, List.of(), Obstacles.USUAL - 1)).isNull();
		assertThat(this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), Obstacles.USUAL)).isNotNull();
	}

	@Test
	void anExplanationSaysWhyOthersAreNotFound() {
		this.obstacles.note("http://kv-1", new CompletionException(new IllegalStateException("Another secret")));
		this.obstacles.note("http://kv-2", new IOException("gone"));
		this.obstacles.note("http://kv-3", new ConnectException().initCause(new UnresolvedAddressException()));
		this.obstacles.note("http://kv-4", new ConnectException());
		this.obstacles.note("https://kv-5", new SSLHandshakeException("Another name"));
		this.obstacles.note("dns:shop", new IOException("No such name"));
		this.obstacles.retain(Set.of("http://kv-1", "http://kv-3", "http://kv-4", "https://kv-5"));
		this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), 0);

		assertThat(this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), Obstacles.USUAL)).endsWith(
				". No instance is found at dns:shop (No such name), http://kv-1 (Another secret), http://kv-3 (the"
						+ " name has no address), http://kv-4 (no server takes connections there), https://kv-5 (Another"
						+ " name. Check 'omnipaxos.transport.ssl')");
	}

	@Test
	void certificatesWithoutTheAddressNeedAName() {
		this.obstacles.note("https://10.0.0.1",
				new SSLHandshakeException("No subject alternative names matching IP address 10.0.0.1 found"));
		this.obstacles.explain(Wait.FOR_ADDRESS, "", List.of(), 0);

		assertThat(this.obstacles.explain(Wait.FOR_ADDRESS, "", List.of(), Obstacles.USUAL))
			.contains("Set 'omnipaxos.transport.ssl.peer-names'");
	}

	@Test
	void anInstanceThatFindsOnlyItselfNamesItsAddress() {
		this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), 0);

		assertThat(this.obstacles.explain(Wait.FOR_MORE, OWN, List.of(), Obstacles.USUAL))
			.contains("finds only itself, at http://10.0.0.1:8080")
			.contains("address of a load balancer");
	}

}
