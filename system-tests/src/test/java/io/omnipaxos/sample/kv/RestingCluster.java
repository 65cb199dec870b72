package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.sample.faults.RestingApplication;
import io.omnipaxos.test.FreePorts;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** Processes of the {@link RestingApplication} on their own PostgreSQL. */
final class RestingCluster implements AutoCloseable {

	private static final Path CLASSES = Path.of("target/test-classes").toAbsolutePath();

	final PostgreSql database;

	private final Path directory;

	private final Path steps;

	private final List<SampleNode> instances = new ArrayList<>();

	private volatile KvClient client;

	RestingCluster(String name) {
		this.directory = SampleCluster.emptyDirectory(name);
		this.steps = this.directory.resolve("steps.txt");
		this.database = new PostgreSql(this.directory);
	}

	static List<String> today() {
		List<String> command = UnpackedSample.program(CLASSES, RestingApplication.class.getName());
		return command.subList(SampleNode.JAVA.size(), command.size());
	}

	static List<String> previous() {
		return UnpackedSample.previous(CLASSES, RestingApplication.class.getName());
	}

	/** The youngest instance gets the calls, and the oldest one moves the workflows. */
	SampleNode start(List<String> program, String... options) {
		SampleNode instance = launch(program, options);
		instance.awaitHealthy();
		this.client = instance.client();
		return instance;
	}

	/** Starts an instance that may never become healthy. */
	SampleNode launch(List<String> program, String... options) {
		int port = FreePorts.take();
		Stream<String> settings = Stream.of("--spring.config.name=none", "--spring.application.name=shop",
				"--server.address=127.0.0.1", "--server.port=" + port, "--spring.datasource.url=" + this.database.url(),
				"--spring.datasource.username=postgres", "--omnipaxos.cluster.discovery=database",
				"--omnipaxos.storage.jdbc.initialize-schema=always", "--omnipaxos.state.max-size=16MB",
				"--management.endpoints.web.exposure.include=*", "--management.endpoint.health.show-details=always",
				"--management.endpoint.omnipaxoswork.access=unrestricted", "--steps.file=" + this.steps);
		SampleNode instance = new SampleNode(SampleNode.Site.here(port),
				this.directory.resolve("instance-%s.log".formatted(this.instances.size())), program,
				Stream.concat(settings, Stream.of(options)).toList());
		this.instances.add(instance);
		instance.start();
		return instance;
	}

	KvClient client() {
		return this.client;
	}

	/** Returns whether the workflow is new. */
	boolean start(String method, int number) {
		return call("start?method=%s&number=%s".formatted(method, number));
	}

	boolean answer(int number) {
		return call("answer?number=" + number);
	}

	/** Pauses or resumes the mails. */
	void operate(String operation) {
		patiently().ignoreExceptions()
			.until(() -> this.client.operate("actuator/omnipaxoswork",
					Map.of("operation", operation, "method", "mail")), KvClient.Answer::isOk);
	}

	private boolean call(String path) {
		return patiently().ignoreExceptions()
			.until(() -> this.client.post(path), KvClient.Answer::isOk)
			.body()
			.booleanValue();
	}

	/** Returns the ID of each workflow that has run its step, once for each start. */
	List<String> started() throws IOException {
		return Files.readAllLines(this.steps)
			.stream()
			.distinct()
			.map((line) -> line.substring(0, line.indexOf(' ')))
			.toList();
	}

	static ConditionFactory patiently() {
		return Awaitility.await()
			.pollInSameThread()
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(50))
			.atMost(Duration.ofMinutes(2));
	}

	@Override
	public void close() {
		this.instances.forEach(SampleNode::close);
		this.database.close();
	}

}
