package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1VolumeMount;

/**
 * Runs processes on this machine like Kubernetes runs the pods of a StatefulSet: each
 * gets its name, a new address at every start, only the environment of the manifest, and
 * its volume.
 */
final class KubernetesPods implements AutoCloseable {

	private final Manifests manifests;

	private final PodTemplate template;

	private final Path directory;

	private final List<String> program;

	private final String secret = UUID.randomUUID().toString();

	/** All of 127.0.0.0/8 is local. */
	private final String network = "127.%d.%d.".formatted(ThreadLocalRandom.current().nextInt(1, 255),
			ThreadLocalRandom.current().nextInt(256));

	private final Map<String, String> addresses = new TreeMap<>();

	private final Map<Integer, SampleNode> pods = new TreeMap<>();

	private int started;

	KubernetesPods(Manifests manifests, String name) throws IOException {
		this.manifests = manifests;
		this.template = new PodTemplate(manifests.pods().getSpec().getTemplate());
		this.directory = SampleCluster.emptyDirectory(name);
		this.program = new ArrayList<>(List.of("-Djdk.net.hosts.file=" + names()));
		this.program.addAll(Manifests.image(this.directory.resolve("image")).program());
	}

	SampleNode pod(int ordinal) {
		return this.pods.get(ordinal);
	}

	/** {@code kubectl port-forward}: for ports that only the pod itself can reach. */
	KvClient operator(int ordinal) {
		String port = this.manifests.container()
			.getEnv()
			.stream()
			.filter((variable) -> variable.getName().equals("MANAGEMENT_SERVER_PORT"))
			.findFirst()
			.orElseThrow()
			.getValue();
		return new KvClient(this.addresses.get(nameOf(ordinal)), Integer.parseInt(port));
	}

	/** {@code kubectl scale}: adds pods at the end, and removes the last ones first. */
	void scale(int replicas) {
		int first = this.manifests.pods().getSpec().getOrdinals().getStart();
		for (int ordinal = first; ordinal < first + replicas; ordinal++) {
			if (!this.pods.containsKey(ordinal)) {
				start(ordinal);
			}
		}
		for (int ordinal = first + this.pods.size() - 1; ordinal >= first + replicas; ordinal--) {
			stop(ordinal);
		}
	}

	/** A rolling update: each pod is replaced when the previous one is ready. */
	void update() {
		List<Integer> ordinals = new ArrayList<>(this.pods.keySet());
		for (int i = ordinals.size() - 1; i >= 0; i--) {
			stop(ordinals.get(i));
			start(ordinals.get(i));
			this.template.awaitReady(pod(ordinals.get(i)));
		}
	}

	private void stop(int ordinal) {
		try (SampleNode pod = this.pods.remove(ordinal)) {
			this.template.stop(pod);
		}
		this.addresses.remove(nameOf(ordinal));
	}

	private String nameOf(int ordinal) {
		return "%s-%d".formatted(this.manifests.pods().getMetadata().getName(), ordinal);
	}

	private void start(int ordinal) {
		String name = nameOf(ordinal);
		String address = this.network + (++this.started);
		this.addresses.put(name, address);
		writeNames();
		int port = this.template.port();
		// Nothing of the environment of this test.
		List<String> inside = new ArrayList<>(List.of("env", "-i"));
		this.manifests.container().getEnv().forEach((variable) -> inside.add(variable(variable, name, address)));
		SampleNode pod = new SampleNode(new SampleNode.Site(address, port, inside),
				this.directory.resolve(name + ".log"), this.program, List.of());
		this.pods.put(ordinal, pod);
		pod.start();
	}

	private String variable(V1EnvVar variable, String pod, String address) {
		String value = variable.getValue();
		if (value == null && variable.getValueFrom().getSecretKeyRef() != null) {
			value = this.secret;
		}
		else if (value == null) {
			value = switch (variable.getValueFrom().getFieldRef().getFieldPath()) {
				case "metadata.name" -> pod;
				case "status.podIP" -> address;
				default -> throw new IllegalStateException("Not known to this test: " + variable);
			};
		}
		for (V1VolumeMount mount : this.manifests.container().getVolumeMounts()) {
			value = value.replace(mount.getMountPath(),
					this.directory.resolve(pod).resolve(mount.getName()).toString());
		}
		// A pod has its own network, in which it listens on all addresses, or only on
		// loopback.
		return "%s=%s".formatted(variable.getName(), value.replace("0.0.0.0", address).replace("127.0.0.1", address));
	}

	private Path names() {
		return this.directory.resolve("hosts");
	}

	/** The name resolution of the headless service. */
	private void writeNames() {
		List<String> lines = new ArrayList<>();
		this.addresses.forEach((pod, address) -> lines
			.add("%s %s.%s".formatted(address, pod, this.manifests.pods().getSpec().getServiceName())));
		try {
			lines.add("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
			Files.move(Files.write(this.directory.resolve("hosts.new"), lines), names(),
					StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Waits until all pods are ready. */
	void awaitReady() {
		this.pods.values().forEach(this.template::awaitReady);
	}

	@Override
	public void close() {
		this.pods.values().forEach(SampleNode::close);
	}

}
