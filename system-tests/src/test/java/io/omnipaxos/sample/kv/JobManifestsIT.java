package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1CronJob;
import io.kubernetes.client.openapi.models.V1EnvVar;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.omnipaxos.test.FreePorts;
import io.omnipaxos.test.internal.DatabaseServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Runs the containers of the Job and the CronJob in {@code deploy/kubernetes} as
 * processes, with their arguments and variables, and without a shell.
 */
@Tag("long")
@Timeout(600)
class JobManifestsIT {

	private static final Pattern VARIABLE = Pattern.compile("\\$\\((\\w+)\\)");

	private final int port = FreePorts.take();

	@TempDir
	private Path directory;

	private String url;

	@Test
	void theJobsBackUpAndCheckARunningApplication() throws Exception {
		assumeTrue(DatabaseServer.hasPostgreSql(), "PostgreSQL is not installed on this machine");
		this.url = DatabaseServer.untilExit(DatabaseServer::postgreSql).url().replace("?user=postgres", "");
		V1Job tool = Manifests.all(V1Job.class, Manifests.objects("tool.yaml")).get(0);
		V1CronJob nightly = Manifests.all(V1CronJob.class, Manifests.objects("backup.yaml")).get(0);
		V1PodSpec backup = nightly.getSpec().getJobTemplate().getSpec().getTemplate().getSpec();
		List<String> application = new ArrayList<>(SampleNode.JAVA);
		application.addAll(UnpackedSample.program());

		try (SampleNode pod = pod()) {
			pod.start();
			pod.awaitHealthy();
			pod.client().put("key", 1).ok();

			run(List.of("curl", "--noproxy", "*"), backup.getInitContainers().get(0));
			assertThat(run(application, backup.getContainers().get(0))).contains("complete backup of cluster shop",
					"Log keyValue");
			assertThat(run(application, tool.getSpec().getTemplate().getSpec().getContainers().get(0)))
				.contains("All logs of cluster shop", "Log keyValue");
		}
	}

	private SampleNode pod() throws IOException {
		return new SampleNode(SampleNode.Site.here(this.port), this.directory.resolve("pod.log"),
				UnpackedSample.program(),
				List.of("--spring.config.name=none", "--spring.application.name=shop", "--server.address=127.0.0.1",
						"--server.port=" + this.port, "--omnipaxos.cluster.discovery=database",
						"--omnipaxos.storage.jdbc.initialize-schema=always", "--spring.datasource.url=" + this.url,
						"--spring.datasource.username=postgres", "--management.endpoint.health.show-details=always",
						"--management.endpoints.web.exposure.include=health,omnipaxos",
						"--management.endpoint.omnipaxos.access=unrestricted"));
	}

	private String run(List<String> entrypoint, V1Container container) throws Exception {
		assertThat(container.getCommand()).as("replaces the launcher of the image").isNullOrEmpty();
		Map<String, String> variables = new HashMap<>();
		container.getEnv().forEach((variable) -> variables.put(variable.getName(), valueOf(variable)));
		List<String> command = new ArrayList<>(entrypoint);
		for (String argument : container.getArgs()) {
			String local = argument.replace("/backups", this.directory.toString())
				.replace("http://shop/", "http://127.0.0.1:" + this.port + "/");
			command.add(VARIABLE.matcher(local)
				.replaceAll((name) -> Matcher.quoteReplacement(variables.get(name.group(1)))));
		}
		ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
		builder.environment().putAll(variables);
		Process process = builder.start();
		String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		assertThat(process.waitFor()).as(output).isZero();
		return output;
	}

	private String valueOf(V1EnvVar variable) {
		if (variable.getValueFrom().getFieldRef() != null) {
			return "shop-backup-1";
		}
		return Map.of("url", this.url, "username", "postgres", "password", "secret")
			.get(variable.getValueFrom().getSecretKeyRef().getKey());
	}

}
