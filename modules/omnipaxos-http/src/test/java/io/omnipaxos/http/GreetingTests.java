package io.omnipaxos.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterInputStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** An instance that waits for others is greeted by something else. */
class GreetingTests {

	private static final StreamSecurity SECRET = StreamSecurity.ofSecret("0123456789abcdef0123456789abcdef");

	@ParameterizedTest
	@CsvSource({ "false, omnipaxos, 204", "false, another, 403", "true, omnipaxos, 401" })
	void onlyInstancesOfTheClusterAreAnswered(boolean secret, String cluster, int status) throws Exception {
		String greeting = "{\"cluster\":\"%s\",\"time\":%s,\"greeting\":%s}".formatted(cluster,
				System.currentTimeMillis(), "{\"ticket\":\"5.1.3\",\"address\":\"\",\"sees\":[]}");

		assertThat(greet(secret ? SECRET : StreamSecurity.NONE, packed(greeting)).statusCode()).isEqualTo(status);
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', value = { "nonsense", "{}", "{\"cluster\":\"omnipaxos\",\"time\":1}",
			"{\"cluster\":\"omnipaxos\",\"time\":1,\"greeting\":{\"ticket\":\"x\",\"address\":\"\",\"sees\":[]}}" })
	void whatIsNoGreetingIsRefused(String greeting) throws Exception {
		for (String text : List.of(greeting, packed(greeting))) {
			HttpResponse<String> answer = greet(StreamSecurity.NONE, text);

			assertThat(answer.statusCode()).isEqualTo(400);
			assertThat(answer.body()).contains("The greeting can't be read");
		}
	}

	private static String packed(String greeting) throws IOException {
		byte[] json = greeting.getBytes(StandardCharsets.UTF_8);
		return Base64.getEncoder()
			.encodeToString(new DeflaterInputStream(new ByteArrayInputStream(json)).readAllBytes());
	}

	private static HttpResponse<String> greet(StreamSecurity security, String greeting) throws Exception {
		InetSocketAddress socket = new InetSocketAddress(InetAddress.getByName("127.0.0.1"), FreePorts.take());
		PeerStreams streams = new PeerStreams(security, Map.of());
		OmniPaxosNode node = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, 7), ServerConfig.of(new NodeId(7))))
			.storage(new MemoryStorageFactory("data", 0))
			.transport(streams)
			.build();
		try (PeerStreamServer server = new PeerStreamServer(streams, socket)) {
			URI address = URI.create("http://127.0.0.1:" + server.address().getPort());
			streams.find(node, () -> List.of(address), 3, 3);
			HttpRequest request = HttpRequest.newBuilder(address.resolve(StreamSettings.DEFAULTS.path()))
				.header("OmniPaxos-Greeting", greeting)
				.timeout(Duration.ofSeconds(10))
				.build();
			return HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
		}
		finally {
			node.stop(Duration.ZERO);
			streams.close();
		}
	}

}
