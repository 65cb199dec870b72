package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.playground.network.Links;
import io.omnipaxos.playground.network.ProxyLinks;
import io.omnipaxos.sample.network.NamespaceLinks;
import io.omnipaxos.test.FreePorts;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

import org.springframework.util.FileSystemUtils;

/** Nodes of the sample, each a process with its own database files. */
class SampleCluster implements AutoCloseable {

	/**
	 * In this language, "%d" writes other digits, which neither a storage nor a peer can
	 * read.
	 */
	private static final List<String> IN_PERSIAN = List.of("-Duser.language=fa", "-Duser.country=IR");

	private final Path directory;

	private final List<Integer> ports;

	private final List<String> settings;

	/** The links between the nodes, or {@code null} if they connect directly. */
	private final @Nullable Links links;

	/** How to run a node. */
	private final List<String> program;

	private final List<SampleNode> nodes;

	/**
	 * Creates a cluster of three nodes without data, and starts none.
	 * @param name name of the directory of its files
	 * @param settings further arguments of every node
	 */
	SampleCluster(String name, String... settings) {
		this(name, FreePorts.take(3), null, UnpackedSample.program(), List.of(settings));
	}

	private SampleCluster(String name, List<Integer> ports, @Nullable Links links, List<String> program,
			List<String> settings) {
		this.directory = emptyDirectory(name);
		this.ports = ports;
		this.settings = settings;
		this.links = links;
		this.program = program;
		int size = ports.size();
		this.nodes = IntStream.rangeClosed(1, size).mapToObj(this::node).toList();
	}

	/** Creates a cluster and waits until every node is healthy. */
	static SampleCluster started(String name) {
		SampleCluster cluster = new SampleCluster(name);
		cluster.start();
		return cluster;
	}

	/**
	 * Creates a cluster of three on machines with Persian as their language, with links
	 * that can be disturbed, and waits until every node is healthy.
	 * @param settings further arguments of every node
	 */
	static SampleCluster cuttable(String name, String... settings) {
		List<Integer> ports = FreePorts.take(3);
		List<String> program = Stream.concat(IN_PERSIAN.stream(), UnpackedSample.program().stream()).toList();
		return linked(name, ports, new ProxyLinks(ports), program, settings);
	}

	/**
	 * Creates a cluster whose links and disks can be disturbed, and waits until every
	 * node is healthy.
	 * @param settings further arguments of every node
	 */
	static SampleCluster fragile(String name, int size, String... settings) {
		List<Integer> ports = FreePorts.take(size);
		return linked(name, ports, new ProxyLinks(ports), SampleNode.FRAGILE, settings);
	}

	/**
	 * Creates a cluster with a network namespace for each node, whose links and disks can
	 * be disturbed, and waits until every node is healthy.
	 * @param settings further arguments of every node
	 */
	static SampleCluster separate(String name, int size, String... settings) {
		List<Integer> ports = FreePorts.take(size);
		return linked(name, ports, new NamespaceLinks(ports), SampleNode.FRAGILE,
				Stream.concat(Stream.of("--omnipaxos.transport.secret=" + UUID.randomUUID()), Stream.of(settings))
					.toArray(String[]::new));
	}

	private static SampleCluster linked(String name, List<Integer> ports, Links links, List<String> program,
			String... settings) {
		SampleCluster cluster = new SampleCluster(name, ports, links, program, List.of(settings));
		try {
			cluster.start();
			return cluster;
		}
		catch (RuntimeException ex) {
			cluster.close();
			throw ex;
		}
	}

	private SampleNode node(int pid) {
		String nodes = IntStream.rangeClosed(1, this.ports.size())
			.mapToObj(Integer::toString)
			.collect(Collectors.joining(","));
		List<String> arguments = new ArrayList<>(List.of("--node=" + pid, "--omnipaxos.cluster.nodes=" + nodes,
				"--kv.data-dir=" + dataDirectory(pid), "--server.address=" + site(pid).host(),
				"--server.port=" + this.ports.get(pid - 1), "--slow-disk.file=" + slowDiskFile(pid)));
		for (int peer = 1; peer <= this.ports.size(); peer++) {
			arguments.add("--omnipaxos.peers.%d=http://%s".formatted(peer, address(pid, peer)));
		}
		arguments.addAll(this.settings);
		return new SampleNode(site(pid), this.directory.resolve("node-%d.log".formatted(pid)), this.program, arguments);
	}

	private SampleNode.Site site(int pid) {
		int port = this.ports.get(pid - 1);
		return (this.links != null) ? new SampleNode.Site(this.links.host(pid), port, this.links.inside(pid))
				: SampleNode.Site.here(port);
	}

	private String address(int pid, int peer) {
		return (this.links != null && peer != pid) ? this.links.address(pid, peer)
				: "%s:%d".formatted(site(peer).host(), this.ports.get(peer - 1));
	}

	/** Starts the stopped nodes, and waits until all are healthy. */
	void start() {
		this.nodes.stream().filter((node) -> !node.isAlive()).forEach(SampleNode::start);
		this.nodes.forEach(SampleNode::awaitHealthy);
	}

	List<SampleNode> nodes() {
		return this.nodes;
	}

	SampleNode node(long pid) {
		return this.nodes.get((int) pid - 1);
	}

	int pidOf(SampleNode node) {
		return this.nodes.indexOf(node) + 1;
	}

	/** Returns the directory of a node's database. */
	Path dataDirectory(int pid) {
		return this.directory.resolve("data-" + pid);
	}

	private Path slowDiskFile(int pid) {
		return this.directory.resolve("slow-disk-" + pid);
	}

	/** Delays every write of a node to its disk, or ends this for zero. */
	void slowDisk(SampleNode node, Duration delay) {
		Path file = slowDiskFile(pidOf(node));
		try {
			if (delay.isZero()) {
				Files.deleteIfExists(file);
				return;
			}
			Path complete = Files.writeString(file.resolveSibling(file.getFileName() + ".new"),
					Long.toString(delay.toMillis()));
			Files.move(complete, file, StandardCopyOption.ATOMIC_MOVE);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Returns the links between the nodes. */
	Links links() {
		return Objects.requireNonNull(this.links, "The nodes reach each other directly");
	}

	/** Restores all links between the nodes, and waits until all nodes are healthy. */
	void heal() {
		links().heal();
		this.nodes.forEach(SampleNode::awaitHealthy);
	}

	/** Waits until the running nodes agree on a leader, and returns it. */
	SampleNode leader() {
		return leaderAmong(this.nodes.stream().filter(SampleNode::isAlive).toList());
	}

	/** Waits until some nodes agree on one of them as the leader, and returns it. */
	SampleNode leaderAmong(List<SampleNode> some) {
		return Awaitility.await()
			.atMost(Duration.ofSeconds(30))
			.pollInterval(Duration.ofMillis(50))
			.ignoreExceptions()
			.until(() -> node(leaderAccordingTo(some)), some::contains);
	}

	private static long leaderAccordingTo(List<SampleNode> some) throws IOException {
		List<Long> leaders = new ArrayList<>();
		for (SampleNode node : some) {
			leaders.add(node.client().status().get("leader").longValue());
		}
		if (leaders.stream().distinct().count() != 1) {
			throw new IllegalStateException("No agreement yet: " + leaders);
		}
		return leaders.get(0);
	}

	/** Returns the nodes other than one. */
	List<SampleNode> others(SampleNode node) {
		return this.nodes.stream().filter((other) -> other != node).toList();
	}

	@Override
	public void close() {
		this.nodes.forEach(SampleNode::close);
		if (this.links != null) {
			this.links.close();
		}
	}

	/** Creates a directory for the files of a cluster. */
	static Path emptyDirectory(String name) {
		Path directory = Path.of(System.getProperty("sample.work"), name);
		try {
			FileSystemUtils.deleteRecursively(directory);
			return Files.createDirectories(directory);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
