package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;

import io.omnipaxos.sample.production.ProductionStore;
import io.omnipaxos.test.internal.storage.SmallDisk;
import tools.jackson.databind.JsonNode;

import org.springframework.util.FileSystemUtils;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A machine as {@code docs/operate/production.md} sets it up, on a loopback address, with
 * a file system of its own for the data. Thread-safe.
 */
final class ProductionMachine implements AutoCloseable {

	private static final int PORT = 8443;

	private static final int DISK_MEGABYTES = 1024;

	private final String host;

	private final String address;

	private final Path home;

	private final Authority authority;

	private final SmallDisk disk;

	private final KvClient client;

	private final SampleNode node;

	private volatile int starts;

	/**
	 * Sets a machine up.
	 * @param shared has the files that are equal on all machines
	 * @param settings arguments besides the file of the page
	 */
	ProductionMachine(String host, String address, Path shared, Authority authority, List<String> settings)
			throws IOException {
		this.host = host;
		this.address = address;
		this.authority = authority;
		this.home = Files.createDirectories(shared.resolve(host));
		this.disk = SmallDisk.create(this.home, DISK_MEGABYTES);
		Files.createSymbolicLink(this.home.resolve("data"), this.disk.path());
		provision();
		renewCertificate(Duration.ofDays(7));
		this.client = new KvClient(address, PORT, authority.trust());
		List<String> inside = List.of("env", "-C", this.home.toString(), "KV_HOST=" + host,
				"LD_PRELOAD=" + shared.resolve("failing-syncs.so"));
		List<String> arguments = new ArrayList<>(settings);
		arguments.addAll(List.of("--spring.config.location=file:" + shared.resolve("application.yml"),
				"--server.address=" + address, "--omnipaxos.backup.directory=backups"));
		this.node = new SampleNode(new SampleNode.Site(address, PORT, inside), shared.resolve(host + ".log"),
				program(shared), arguments) {
			@Override
			KvClient client() {
				return ProductionMachine.this.client;
			}
		};
	}

	private static List<String> program(Path shared) {
		List<String> java = UnpackedSample.program(Path.of("target", "test-classes").toAbsolutePath(),
				ProductionStore.class.getName());
		List<String> program = new ArrayList<>(
				List.of("-XX:+ExitOnOutOfMemoryError", "-Djdk.net.hosts.file=" + shared.resolve("hosts")));
		program.addAll(java.subList(SampleNode.JAVA.size(), java.size()));
		return program;
	}

	private void provision() throws IOException {
		Files.createFile(this.disk.path().resolve("omnipaxos-volume"));
	}

	SampleNode node() {
		return this.node;
	}

	KvClient client() {
		return this.client;
	}

	/** Starts the process if it has ended. */
	synchronized void supervise() {
		if (!this.node.isAlive()) {
			this.node.start();
			this.starts++;
		}
	}

	int starts() {
		return this.starts;
	}

	synchronized void kill() {
		this.node.kill();
	}

	synchronized void stop() {
		this.node.stop(Duration.ofMinutes(2));
	}

	void fillDisk() throws IOException {
		long most = Files.getFileStore(this.disk.path()).getUsableSpace() - (32 << 20);
		Shell.run(this.disk.path(), "fallocate -l %s ballast".formatted(most));
		this.disk.fill();
	}

	void freeDisk() throws IOException {
		Files.delete(this.disk.path().resolve("ballast"));
		this.disk.free();
	}

	void failSyncs(Duration time) throws IOException {
		Path sign = Files.createFile(this.home.resolve("failing-syncs"));
		Pause.of(time);
		Files.delete(sign);
	}

	synchronized void replaceDisk() throws IOException {
		kill();
		try (Stream<Path> files = Files.list(this.disk.path())) {
			for (Path file : files.toList()) {
				FileSystemUtils.deleteRecursively(file);
			}
		}
		provision();
	}

	/** Kills the process, and erases both headers of H2's file. */
	synchronized void crashAndDamage() throws IOException {
		kill();
		try (RandomAccessFile file = new RandomAccessFile(database().toFile(), "rw")) {
			file.write(new byte[8192]);
		}
	}

	/**
	 * Flips a bit in the last character of a text. H2's file also has obsolete copies,
	 * which look the same, so each copy gets one.
	 */
	synchronized void flip(Pattern text, Random random) throws IOException {
		// Otherwise, H2 could reuse the place of an obsolete copy meanwhile.
		this.node.pause();
		try (RandomAccessFile file = new RandomAccessFile(database().toFile(), "rw")) {
			String all = Files.readString(database(), StandardCharsets.ISO_8859_1);
			List<MatchResult> copies = text.matcher(all).results().toList();
			assertThat(copies).as("copies of %s without an unrepaired flip on %s", text, this).isNotEmpty();
			for (MatchResult copy : copies) {
				file.seek(copy.end() - 1L);
				file.write(all.charAt(copy.end() - 1) ^ (1 << random.nextInt(3)));
			}
		}
		finally {
			this.node.resume();
		}
		// H2 would soon move the page from its cache to another place, which heals it.
		this.client.post("evict").ok();
	}

	private Path database() {
		return this.disk.path().resolve("kv.mv.db");
	}

	void renewCertificate(Duration life) throws IOException {
		this.authority.issue(this.host, this.address, Instant.now().plus(life), this.home);
	}

	/** Returns whether a new client accepts its certificate. */
	boolean takesNewClients() throws IOException {
		try (SSLSocket socket = (SSLSocket) this.authority.trust()
			.getSocketFactory()
			.createSocket(this.address, PORT)) {
			socket.startHandshake();
			return true;
		}
		catch (SSLHandshakeException ex) {
			return false;
		}
	}

	/**
	 * Returns what keeps it from being a healthy voter that has all peers, if anything.
	 */
	Optional<String> complaint() {
		try {
			JsonNode health = this.client.get("actuator/health/omniPaxos").body();
			JsonNode details = health.path("details");
			JsonNode log = details.path("logs").path("keyValue");
			boolean well = health.path("status").asString("").equals("UP") && !log.has("code")
					&& log.path("role").asString("").matches("leader|follower")
					&& details.path("disconnectedPeers").isEmpty()
					&& details.path("repair").path("scrub").asString("clean").equals("clean");
			return well ? Optional.empty() : Optional.of(this + ": " + health);
		}
		catch (IOException ex) {
			return Optional.of(this + ": " + ex);
		}
	}

	/**
	 * Returns whether it has scrubbed its storage and compared its tables that recently.
	 */
	boolean isCheckedWithin(Duration time) {
		try {
			return this.client.metric("omnipaxos.scrub.age") < time.toSeconds()
					&& this.client.metric("omnipaxos.tables.uncompared") < time.toSeconds();
		}
		catch (IOException | IllegalStateException ex) {
			return false;
		}
	}

	@Override
	public synchronized void close() throws IOException {
		this.node.close();
		this.disk.close();
		Files.delete(this.home.resolve("disk.img"));
	}

	@Override
	public String toString() {
		return this.host;
	}

}
