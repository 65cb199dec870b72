package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.omnipaxos.test.FreePorts;

import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The container file of {@code deploy/kubernetes} creates an image that works. Runs last,
 * because it does not need the shared cluster.
 */
@Order(Integer.MAX_VALUE)
@Tag("long")
class ContainerImageIT {

	@Test
	void aNodeStartsFromIt() throws IOException {
		Path directory = SampleCluster.emptyDirectory("container-image");
		ContainerImage image = Manifests.image(directory);
		SampleNode.Site site = SampleNode.Site.here(FreePorts.take());
		List<String> alone = List.of("--omnipaxos.cluster.nodes=1", "--server.port=" + site.port(),
				"--kv.data-dir=" + directory.resolve("data"));
		try (SampleNode node = new SampleNode(site, directory.resolve("node.log"), image.program(), alone)) {
			node.start();
			node.awaitHealthy();
			assertThat(node.client().put("key", 1).isOk()).isTrue();
		}
	}

}
