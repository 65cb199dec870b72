package io.omnipaxos.http;

import java.net.URI;
import java.util.Map;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class NodeAddressesTests {

	@Test
	void aPasswordIsNoPartOfTheAddressThatIsLoggedAndSentToPeers() {
		NodeAddresses addresses = new NodeAddresses(Map.of(new NodeId(1), URI.create("http://ada:s3cret@one:8080/a@b")),
				"https://ada:s3cret@kv-{pid}");

		assertThat(addresses.of(new NodeId(1))).hasToString("http://one:8080/a@b");
		assertThat(addresses.of(new NodeId(2))).hasToString("https://kv-2");
	}

}
