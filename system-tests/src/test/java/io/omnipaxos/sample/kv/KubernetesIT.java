package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * The pods of {@code deploy/kubernetes} find each other, and are updated while clients
 * use them. This requires no Kubernetes.
 */
@Tag("long")
class KubernetesIT {

	private static final int SOME = 50;

	@Test
	void podsThatAreAddedJoinAndOthersAreRemoved() throws IOException {
		try (KubernetesPods pods = new KubernetesPods(Manifests.read(), "scaled")) {
			pods.scale(3);
			pods.awaitReady();
			pods.pod(1).client().put("before", 1).ok();

			pods.scale(5);
			pods.awaitReady();
			awaitNodes(pods, 1, 2, 3, 4, 5);
			assertThat(pods.pod(5).client().get("kv/before").value()).isEqualTo(1);

			assertThat(pods.operator(1).operate(Map.of("remove", "4,5")).ok().body())
				.hasToString("{\"configurationId\":%d,\"nodes\":[1,2,3]}".formatted(configuration(pods)));
			pods.scale(3);
			pods.pod(1).client().put("after", 1).ok();
		}
	}

	// Pods that join at the same time do so in any order.
	private static void awaitNodes(KubernetesPods pods, Integer... nodes) {
		await().untilAsserted(() -> assertThat(pods.operator(1).get("actuator/omnipaxos").ok().body().get("nodes"))
			.extracting(node -> node.intValue())
			.containsExactlyInAnyOrder(nodes));
	}

	private static int configuration(KubernetesPods pods) throws IOException {
		return pods.operator(1).get("actuator/omnipaxos").ok().body().get("configurationId").intValue();
	}

	@Test
	void podsAreUpdatedOneAfterTheOther() throws IOException {
		try (KubernetesPods pods = new KubernetesPods(Manifests.read(), "kubernetes")) {
			pods.scale(3);
			pods.awaitReady();
			pods.pod(1).client().put("before", 1).ok();

			pods.update();

			assertThat(pods.pod(3).client().get("kv/before").value()).isEqualTo(1);
			for (int write = 0; write < SOME; write++) {
				pods.pod(1 + write % 3).client().put("after-" + write, write).ok();
			}
			assertThat(pods.pod(2).client().everything()).hasSize(1 + SOME);
		}
	}

}
