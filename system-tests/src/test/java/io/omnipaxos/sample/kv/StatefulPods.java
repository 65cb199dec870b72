package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

import io.omnipaxos.sample.faults.FullApplication;
import io.omnipaxos.sample.network.NameServer;

/**
 * Runs processes on this machine like Kubernetes runs the pods of
 * {@code deploy/kubernetes/statefulset.yaml}. A pod is known by its disk, and has a new
 * address at each start.
 */
final class StatefulPods implements Pods, AutoCloseable {

	static final String MANIFEST = "statefulset.yaml";

	static final String PATH = "OMNIPAXOS_STORAGE_FILE_PATH";

	/** The application has no setting except those of the manifest. */
	private static final List<String> SETTINGS = List.of("--spring.config.name=none",
			"--management.endpoints.web.exposure.include=*", "--management.endpoint.health.show-details=always",
			"--management.endpoint.omnipaxos.access=unrestricted", "--spring.mvc.problemdetails.enabled=true");

	private static final Path CLASSES = Path.of("target/test-classes").toAbsolutePath();

	private final PodTemplate template;

	private final Path directory;

	private final NameServer names;

	private final Chronicle chronicle;

	private final String secret = UUID.randomUUID().toString();

	/** All of 127.0.0.0/8 is local. */
	private final String network = "127.%d.".formatted(ThreadLocalRandom.current().nextInt(1, 255));

	private final List<Pod> pods = new ArrayList<>();

	private final LoadBalancer service = new LoadBalancer();

	private final List<SampleNode> started = new ArrayList<>();

	private final Ledger ledger;

	private int disks;

	StatefulPods(String name, Ledger ledger) throws IOException {
		this.ledger = ledger;
		this.template = new PodTemplate(Manifests.read(MANIFEST).pods().getSpec().getTemplate());
		this.directory = SampleCluster.emptyDirectory(name);
		this.chronicle = new Chronicle(this.directory.resolve("chronicle.log"));
		this.names = new NameServer("shop-peers", this.network + "0.253", this.directory);
	}

	@Override
	public Chronicle chronicle() {
		return this.chronicle;
	}

	@Override
	public LoadBalancer service() {
		return this.service;
	}

	@Override
	public SampleNode pod(int number) {
		return this.started.get(number - 1);
	}

	@Override
	public String output() {
		return this.started.stream().map(SampleNode::output).collect(Collectors.joining("\n"));
	}

	/** Returns the running pods, the oldest first. */
	List<Pod> running() {
		return List.copyOf(this.pods);
	}

	Path newDisk() {
		return this.directory.resolve("disk-" + ++this.disks).toAbsolutePath();
	}

	/** Starts a pod, without waiting until it is ready. */
	Pod start(Path disk, String... settings) {
		List<String> command = UnpackedSample.program(CLASSES, FullApplication.class.getName());
		return start(disk, command.subList(SampleNode.JAVA.size(), command.size()), Map.of(PATH, disk.toString()),
				settings);
	}

	/** Starts a pod of the previous release, which has its logs in memory. */
	Pod startPrevious() {
		return start(newDisk(), UnpackedSample.previous(CLASSES, FullApplication.class.getName()),
				Map.of("OMNIPAXOS_STORAGE_TYPE", "memory"));
	}

	private Pod start(Path disk, List<String> version, Map<String, String> changed, String... settings) {
		int number = this.started.size() + 1;
		String address = this.network + "%d.%d".formatted(1 + number / 250, 1 + number % 250);
		Map<String, String> environment = new HashMap<>();
		// Variables without a value refer to the secret, or to the name of the machine.
		this.template.container()
			.getEnv()
			.forEach(
					(variable) -> environment.put(variable.getName(), Objects.requireNonNullElseGet(variable.getValue(),
							() -> (variable.getValueFrom().getSecretKeyRef() != null) ? this.secret : address)));
		environment.putAll(changed);
		List<String> inside = new ArrayList<>(this.names.inside());
		inside.addAll(List.of("env", "-i"));
		environment.forEach((variable, value) -> inside.add(variable + "=" + value));
		List<String> arguments = new ArrayList<>(SETTINGS);
		arguments.addAll(List.of("--server.address=" + address, "--ledger.url=" + this.ledger.url(),
				"--ledger.writer=" + number));
		arguments.addAll(List.of(settings));
		Pod pod = new Pod(address, disk, new SampleNode(new SampleNode.Site(address, this.template.port(), inside),
				this.directory.resolve("pod-%d.log".formatted(number)), version, arguments));
		this.started.add(pod.node());
		this.pods.add(pod);
		name();
		this.chronicle.note("start %s as pod-%d", pod, number);
		pod.node().start();
		return pod;
	}

	/** Waits until all running pods are ready, and sends clients only to them. */
	void awaitReady() {
		for (Pod pod : this.pods) {
			this.template.awaitReady(pod.node());
			this.service.add(pod.node());
		}
		this.service.nodes().stream().filter((node) -> !node.isAlive()).forEach(this.service::remove);
		this.chronicle.note("%d pods are ready", this.pods.size());
	}

	void kill(List<Pod> killed) {
		this.chronicle.note("kill %s", killed);
		// Suspended first, so that none notices the end of another.
		killed.forEach((pod) -> pod.node().pause());
		remove(killed);
	}

	/** Stops pods in order, all at once. */
	void stop(List<Pod> stopped) {
		this.chronicle.note("stop %s", stopped);
		stopped.forEach((pod) -> ProcessHandle.of(pod.node().processId()).ifPresent(ProcessHandle::destroy));
		stopped.forEach((pod) -> pod.node().awaitExit());
		remove(stopped);
	}

	private void remove(List<Pod> ended) {
		ended.forEach((pod) -> pod.node().close());
		this.pods.removeAll(ended);
		name();
	}

	private void name() {
		this.names.set(this.pods.stream().map(Pod::address).toList());
	}

	@Override
	public void close() {
		this.pods.forEach((pod) -> pod.node().close());
		this.names.close();
	}

	record Pod(String address, Path disk, SampleNode node) {

		@Override
		public String toString() {
			return "%s at %s".formatted(this.disk.getFileName(), this.address);
		}

	}

}
