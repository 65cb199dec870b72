package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

import io.kubernetes.client.openapi.models.V1Deployment;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.omnipaxos.sample.network.NameServer;

/**
 * Runs processes on this machine like Kubernetes runs the pods of
 * {@code deployment-in-memory.yaml}: each has an address, which a headless service names,
 * and the environment of the manifest.
 */
final class DeploymentPods implements AutoCloseable {

	/** The application has no setting except those of the manifest. */
	private static final List<String> SETTINGS = List.of("--spring.config.name=none",
			"--management.endpoints.web.exposure.include=*", "--spring.mvc.problemdetails.enabled=true");

	private final PodTemplate template;

	private final Path directory;

	private final NameServer names;

	private final Chronicle chronicle;

	private final String secret = UUID.randomUUID().toString();

	private final Map<String, String> changed;

	/** All of 127.0.0.0/8 is local. */
	private final String network = "127.%d.%d.".formatted(ThreadLocalRandom.current().nextInt(1, 255),
			ThreadLocalRandom.current().nextInt(256));

	/** In the order of their starts. */
	private final List<Pod> pods = new CopyOnWriteArrayList<>();

	/** The service for clients. */
	private final LoadBalancer service = new LoadBalancer();

	private final List<CompletableFuture<Void>> ends = new ArrayList<>();

	private int started;

	/**
	 * Creates a deployment without pods.
	 * @param name name of the directory of its files
	 * @param changed variables that differ from the manifest
	 */
	DeploymentPods(String name, Map<String, String> changed) throws IOException {
		this.template = new PodTemplate(Manifests.objects(Path.of("src/test/resources/deployment-in-memory.yaml"))
			.stream()
			.filter(V1Deployment.class::isInstance)
			.map((deployment) -> ((V1Deployment) deployment).getSpec().getTemplate())
			.findFirst()
			.orElseThrow());
		this.changed = changed;
		this.directory = SampleCluster.emptyDirectory(name);
		this.chronicle = new Chronicle(this.directory.resolve("chronicle.log"));
		this.names = new NameServer("shop-peers", this.network + 253, this.directory);
	}

	Chronicle chronicle() {
		return this.chronicle;
	}

	NameServer names() {
		return this.names;
	}

	LoadBalancer service() {
		return this.service;
	}

	/**
	 * Adds pods, or stops the youngest, all at once. Waits until those left are ready.
	 */
	void scale(int replicas) {
		long begin = System.nanoTime();
		List<Pod> added = Stream.generate(this::start).limit(Math.max(0, replicas - this.pods.size())).toList();
		if (this.pods.size() > replicas) {
			List.copyOf(this.pods.subList(replicas, this.pods.size())).forEach(this::stop);
		}
		added.forEach((pod) -> serve(pod, begin));
		awaitEnds();
	}

	/**
	 * A rolling update, with one additional pod. Kubernetes starts the next one while the
	 * last still stops.
	 */
	void update() {
		for (Pod old : List.copyOf(this.pods)) {
			serve(start(), System.nanoTime());
			stop(old);
		}
		awaitEnds();
	}

	/** Kills a container, which is started again in the same pod. */
	void killAny() {
		Pod killed = this.pods.get(ThreadLocalRandom.current().nextInt(this.pods.size()));
		this.chronicle.note("kill %s", killed);
		killed.node().kill();
		this.service.remove(killed.node());
		killed.node().start();
		serve(killed, System.nanoTime());
	}

	private Pod start() {
		String address = this.network + ++this.started;
		List<String> inside = new ArrayList<>(this.names.inside());
		// Nothing of the environment of this test.
		inside.addAll(List.of("env", "-i"));
		this.template.container().getEnv().forEach((variable) -> inside.add(value(variable)));
		this.changed.forEach((variable, value) -> inside.add(variable + "=" + value));
		List<String> arguments = new ArrayList<>(SETTINGS);
		arguments.add("--server.address=" + address);
		List<String> program = new ArrayList<>(List.of("-Xmx96m"));
		program.addAll(UnpackedSample.program());
		Pod pod = new Pod(address, new SampleNode(new SampleNode.Site(address, this.template.port(), inside),
				this.directory.resolve("pod-%d.log".formatted(this.started)), program, arguments));
		this.pods.add(pod);
		name();
		pod.node().start();
		return pod;
	}

	private String value(V1EnvVar variable) {
		return "%s=%s".formatted(variable.getName(), (variable.getValue() != null) ? variable.getValue() : this.secret);
	}

	private void name() {
		this.names.set(this.pods.stream().map(Pod::address).toList());
	}

	private void serve(Pod pod, long begin) {
		this.template.awaitReady(pod.node());
		this.service.add(pod.node());
		this.chronicle.note("%s is ready after %d ms", pod, Duration.ofNanos(System.nanoTime() - begin).toMillis());
	}

	/** Its address is named until it has ended. */
	private void stop(Pod pod) {
		this.service.remove(pod.node());
		this.pods.remove(pod);
		this.ends.add(CompletableFuture.runAsync(() -> {
			Pause.of(Duration.ofSeconds(this.template.container().getLifecycle().getPreStop().getSleep().getSeconds()));
			long begin = System.nanoTime();
			this.template.stop(pod.node());
			name();
			this.chronicle.note("%s has ended after %d ms", pod,
					Duration.ofNanos(System.nanoTime() - begin).toMillis());
		}, (task) -> new Thread(task, "stop").start()));
	}

	private void awaitEnds() {
		this.ends.forEach(CompletableFuture::join);
		this.ends.clear();
	}

	@Override
	public void close() {
		this.pods.forEach((pod) -> pod.node().close());
		this.names.close();
	}

	private record Pod(String address, SampleNode node) {

		@Override
		public String toString() {
			return this.address;
		}

	}

}
