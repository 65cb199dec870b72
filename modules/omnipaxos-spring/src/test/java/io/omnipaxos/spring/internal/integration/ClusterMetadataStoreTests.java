package io.omnipaxos.spring.internal.integration;

import java.time.Duration;

import io.omnipaxos.spring.LocalCluster;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.integration.metadata.ConcurrentMetadataStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/** Metadata that Spring Integration stores on one node, and reads on another. */
class ClusterMetadataStoreTests {

	private static LocalCluster cluster;

	private static ConcurrentMetadataStore first;

	private static ConcurrentMetadataStore second;

	private static ConcurrentMetadataStore cutOff;

	@BeforeAll
	static void start() {
		cluster = new LocalCluster(ClusterMetadataStore.log());
		first = new ClusterMetadataStore(cluster.node(0));
		second = new ClusterMetadataStore(cluster.node(1));
		cutOff = new ClusterMetadataStore(cluster.node(2), Duration.ofMillis(500));
		cluster.start();
	}

	@AfterAll
	static void stop() {
		cluster.close();
	}

	@Test
	void whatIsWrittenAtOneNodeIsReadAtAnother() {
		first.put("file", "1");
		assertThat(second.get("file")).isEqualTo("1");
		assertThat(second.remove("file")).isEqualTo("1");
		assertThat(first.get("file")).isNull();
		assertThat(first.remove("file")).isNull();
	}

	@Test
	void oneOfTwoNodesWritesFirst() {
		assertThat(first.putIfAbsent("once", "first")).isNull();
		assertThat(second.putIfAbsent("once", "second")).isEqualTo("first");
		assertThat(second.replace("once", "second", "third")).isFalse();
		assertThat(second.replace("once", "first", "third")).isTrue();
		assertThat(first.get("once")).isEqualTo("third");
	}

	/** Otherwise, the message would be dropped as a duplicate. */
	@Test
	void whatHasFailedIsNotThereWhenItIsAskedAgain() {
		first.put("moved", "1");
		first.put("gone", "1");
		cluster.isolate(2);
		try {
			assertThatIllegalStateException().isThrownBy(() -> cutOff.putIfAbsent("new", "1"));
			assertThatIllegalStateException().isThrownBy(() -> cutOff.replace("moved", "1", "2"));
			assertThatIllegalStateException().isThrownBy(() -> cutOff.remove("gone"));
			assertThatIllegalStateException().isThrownBy(() -> cutOff.put("put", "1"));
		}
		finally {
			cluster.heal();
		}
		await().ignoreExceptionsInstanceOf(IllegalStateException.class).untilAsserted(() -> {
			assertThat(cutOff.get("put")).isNull();
			assertThat(cutOff.get("gone")).isEqualTo("1");
			assertThat(cutOff.get("moved")).isEqualTo("1");
			assertThat(cutOff.putIfAbsent("new", "2")).isNull();
		});
		assertThat(first.get("new")).isEqualTo("2");
	}

}
