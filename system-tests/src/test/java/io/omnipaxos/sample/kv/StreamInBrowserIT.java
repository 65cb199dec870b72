package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

import io.omnipaxos.playground.network.LinkCondition;
import io.omnipaxos.test.FreePorts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A browser reads the stream of the sample through nginx, whose settings are defaults.
 */
@Tag("long")
class StreamInBrowserIT {

	private static final String NGINX = """
			daemon off; pid nginx.pid; error_log stderr; events {}
			http {
				access_log off;
				client_body_temp_path temp; proxy_temp_path temp; fastcgi_temp_path temp;
				uwsgi_temp_path temp; scgi_temp_path temp;
				upstream nodes { %s }
				server { listen 127.0.0.1:%s; location / { proxy_pass http://nodes; } }
			}
			""";

	private static final String LISTEN = """
			window.values = [];
			window.openings = 0;
			const changes = new EventSource('/changes');
			changes.onopen = () => openings++;
			changes.addEventListener('change', (event) => values.push(JSON.parse(event.data).value));
			""";

	private final int port = FreePorts.take();

	@Test
	void aBrowserLeavesANodeThatIsCutOffOrKilledAndGetsEachChangeOnce(@TempDir Path directory) throws IOException {
		try (SampleCluster cluster = SampleCluster.cuttable("stream-in-browser");
				ConsoleBrowser browser = new ConsoleBrowser()) {
			Process nginx = nginx(cluster, directory);
			try {
				await().ignoreExceptions().untilAsserted(() -> browser.open(this.port, "", 800));
				browser.run(LISTEN);
				write(cluster.node(1), 1, browser);

				SampleNode cutOff = streaming(cluster.nodes());
				cluster.links().around(cluster.pidOf(cutOff), LinkCondition.CUT);
				List<SampleNode> others = cluster.others(cutOff);
				write(cluster.leaderAmong(others), 2, browser);

				cluster.heal();
				SampleNode killed = streaming(others);
				killed.kill();
				write(cluster.leaderAmong(cluster.others(killed)), 3, browser);
				assertThat((Long) browser.run("return openings")).isGreaterThanOrEqualTo(3);
			}
			finally {
				nginx.destroy();
				nginx.onExit().join();
			}
		}
	}

	private Process nginx(SampleCluster cluster, Path directory) throws IOException {
		String servers = cluster.nodes()
			.stream()
			.map((node) -> "server 127.0.0.1:%s;".formatted(node.port()))
			.collect(Collectors.joining());
		Files.writeString(directory.resolve("nginx.conf"), NGINX.formatted(servers, this.port));
		return new ProcessBuilder("nginx", "-p", ".", "-c", "nginx.conf").directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(directory.resolve("nginx.log").toFile())
			.start();
	}

	private static SampleNode streaming(List<SampleNode> nodes) throws IOException {
		for (SampleNode node : nodes) {
			if (node.client().get("actuator/health/omniPaxosListeners").toString().contains("ChangeStream")) {
				return node;
			}
		}
		throw new AssertionError("No node has a stream");
	}

	private static void write(SampleNode node, int value, ConsoleBrowser browser) throws IOException {
		node.client().put("answer", value).ok();
		await().until(() -> (Long) browser.run("return values.length") >= value);
		assertThat(browser.run("return values")).isEqualTo(LongStream.rangeClosed(1, value).boxed().toList());
	}

}
