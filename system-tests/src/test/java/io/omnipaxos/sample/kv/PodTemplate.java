package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1HTTPGetAction;
import io.kubernetes.client.openapi.models.V1PodTemplateSpec;
import io.kubernetes.client.openapi.models.V1Probe;
import org.awaitility.Awaitility;

/**
 * What a manifest says about each of its pods, applied to processes on this machine.
 *
 * @param template template of the pods
 */
record PodTemplate(V1PodTemplateSpec template) {

	V1Container container() {
		return this.template.getSpec().getContainers().get(0);
	}

	int port() {
		return this.container().getPorts().get(0).getContainerPort();
	}

	/** Stops a pod like Kubernetes, which kills it after the grace period. */
	void stop(SampleNode pod) {
		pod.stop(Duration.ofSeconds(this.template.getSpec().getTerminationGracePeriodSeconds()));
	}

	/** Waits as long as the startup probe, and then for the readiness probe. */
	void awaitReady(SampleNode pod) {
		await(pod, this.container().getStartupProbe());
		await(pod, this.container().getReadinessProbe());
		if (!succeeds(pod, this.container().getLivenessProbe())) {
			throw new IllegalStateException(
					"The pod at port %d is ready, and would be restarted".formatted(pod.port()));
		}
	}

	private void await(SampleNode pod, V1Probe probe) {
		V1Probe patience = this.container().getStartupProbe();
		Awaitility.await()
			.atMost(Duration.ofSeconds((long) patience.getPeriodSeconds() * patience.getFailureThreshold()))
			.pollInterval(Duration.ofMillis(200))
			.until(() -> succeeds(pod, probe));
	}

	private static boolean succeeds(SampleNode pod, V1Probe probe) {
		V1HTTPGetAction get = probe.getHttpGet();
		if (!pod.isAlive()) {
			throw new IllegalStateException("The container has ended: " + pod.output());
		}
		try {
			return pod.client().get(get.getPath().substring(1)).isOk();
		}
		catch (IOException ex) {
			return false;
		}
	}

}
