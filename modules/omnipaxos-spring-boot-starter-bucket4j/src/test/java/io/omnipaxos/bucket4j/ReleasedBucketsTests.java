package io.omnipaxos.bucket4j;

import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Replicated;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Opens the files of a node of release 0.0.5, which are never written again. They have
 * the same buckets in a snapshot and in the commands after it: one with three of ten
 * tokens left, and one that was removed.
 */
@Tag("full")
@Isolated
class ReleasedBucketsTests {

	private static final BucketConfiguration LIMIT = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(10).refillIntervally(10, Duration.ofDays(20_000)))
		.build();

	@TempDir
	private Path directory;

	@Test
	@SuppressWarnings("unchecked")
	void bucketsOfTheFifthReleaseKeepTheirTokens() throws Exception {
		try (ConfigurableApplicationContext context = start()) {
			// A single node distrusts its clock once these files are a year old.
			Replicated.allOn(context.getBean(OmniPaxosNode.class)).forEach((state) -> state.resetTime().join());
			ProxyManager<String> buckets = context.getBean(ProxyManager.class);
			for (String place : List.of("snapshot", "log")) {
				Bucket used = buckets.getProxy(place + "-used", () -> LIMIT);
				assertThat(used.tryConsumeAsMuchAsPossible()).isEqualTo(3);
				assertThat(used.tryConsume(1)).isFalse();
				assertThat(buckets.getProxyConfiguration(place + "-removed")).isEmpty();
			}
		}
	}

	private ConfigurableApplicationContext start() throws Exception {
		Path zip = Path.of(getClass().getResource("/released/buckets-0.0.5.zip").toURI());
		try (FileSystem files = FileSystems.newFileSystem(zip)) {
			FileSystemUtils.copyRecursively(files.getPath("/"), this.directory);
		}
		return SpringApplication.run(Application.class, "--omnipaxos.server.pid=1", "--omnipaxos.cluster.nodes=1",
				"--omnipaxos.storage.type=file", "--omnipaxos.storage.file.path=" + this.directory,
				"--spring.main.web-application-type=none");
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		ClientSideConfig patience() {
			return ClientSideConfig.getDefault().withRequestTimeout(Duration.ofMinutes(1));
		}

	}

}
