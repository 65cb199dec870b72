package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.kubernetes.client.openapi.models.V1Deployment;
import io.omnipaxos.sample.faults.FullApplication;
import io.omnipaxos.test.FreePorts;

/**
 * Runs processes on this machine with the environment of the pods of
 * {@code deploy/kubernetes/deployment.yaml}. Each is started once, at a new port.
 */
final class DatabasePods implements Pods, AutoCloseable {

	/** The settings of OmniPaxos are those of the manifest. */
	private static final List<String> SETTINGS = List.of("--spring.config.name=none", "--spring.application.name=shop",
			"--server.address=127.0.0.1", "--management.endpoints.web.exposure.include=*",
			"--management.endpoint.health.show-details=always", "--management.endpoint.omnipaxos.access=unrestricted",
			"--spring.mvc.problemdetails.enabled=true");

	private final PodTemplate template;

	private final Path directory;

	private final Chronicle chronicle;

	private final Map<String, String> secret;

	private final Ledger ledger;

	private final List<SampleNode> started = new ArrayList<>();

	private final LoadBalancer service = new LoadBalancer();

	DatabasePods(Path directory, String url, Ledger ledger) throws IOException {
		V1Deployment deployment = Manifests.all(V1Deployment.class, Manifests.objects("deployment.yaml")).get(0);
		this.template = new PodTemplate(deployment.getSpec().getTemplate());
		this.directory = directory;
		this.chronicle = new Chronicle(directory.resolve("chronicle.log"));
		this.secret = Map.of("url", url, "username", "postgres", "password", "");
		this.ledger = ledger;
	}

	@Override
	public Chronicle chronicle() {
		return this.chronicle;
	}

	@Override
	public LoadBalancer service() {
		return this.service;
	}

	/** Returns the running pods, the oldest first. */
	List<SampleNode> running() {
		return this.started.stream().filter(SampleNode::isAlive).toList();
	}

	@Override
	public SampleNode pod(int number) {
		return this.started.get(number - 1);
	}

	@Override
	public String output() {
		return this.started.stream().map(SampleNode::output).collect(Collectors.joining("\n"));
	}

	/** Starts pods at once, and waits until they are ready. */
	List<SampleNode> start(int count, String... settings) {
		List<SampleNode> pods = Stream.generate(() -> launch(settings)).limit(count).toList();
		for (SampleNode pod : pods) {
			pod.awaitHealthy();
			this.template.awaitReady(pod);
			this.service.add(pod);
		}
		removeEnded();
		this.chronicle.note("%d pods are ready", running().size());
		return pods;
	}

	private SampleNode launch(String... settings) {
		int number = this.started.size() + 1;
		int port = FreePorts.take();
		List<String> inside = new ArrayList<>(List.of("env", "-i"));
		this.template.container()
			.getEnv()
			.forEach((variable) -> inside
				.add(variable.getName() + "=" + Objects.requireNonNullElseGet(variable.getValue(),
						() -> this.secret.get(variable.getValueFrom().getSecretKeyRef().getKey()))));
		List<String> arguments = new ArrayList<>(SETTINGS);
		arguments
			.addAll(List.of("--server.port=" + port, "--ledger.url=" + this.ledger.url(), "--ledger.writer=" + number));
		arguments.addAll(List.of(settings));
		List<String> command = UnpackedSample.program(Path.of("target/test-classes").toAbsolutePath(),
				FullApplication.class.getName());
		SampleNode pod = new SampleNode(new SampleNode.Site("127.0.0.1", port, inside),
				this.directory.resolve("pod-%d.log".formatted(number)),
				command.subList(SampleNode.JAVA.size(), command.size()), arguments);
		this.started.add(pod);
		this.chronicle.note("start pod-%d", number);
		pod.start();
		return pod;
	}

	void kill(List<SampleNode> pods) {
		this.chronicle.note("kill %d pods", pods.size());
		// Suspended first, so that none notices the end of another.
		pods.forEach(SampleNode::pause);
		pods.forEach(SampleNode::kill);
		removeEnded();
	}

	/** Stops pods in order, all at once. */
	void stop(List<SampleNode> pods) {
		this.chronicle.note("stop %d pods", pods.size());
		pods.forEach((pod) -> ProcessHandle.of(pod.processId()).ifPresent(ProcessHandle::destroy));
		pods.forEach(SampleNode::awaitExit);
		removeEnded();
	}

	private void removeEnded() {
		if (this.service.nodes().stream().anyMatch(SampleNode::isAlive)) {
			this.service.nodes().stream().filter((pod) -> !pod.isAlive()).forEach(this.service::remove);
		}
	}

	@Override
	public void close() {
		this.started.forEach(SampleNode::close);
	}

}
