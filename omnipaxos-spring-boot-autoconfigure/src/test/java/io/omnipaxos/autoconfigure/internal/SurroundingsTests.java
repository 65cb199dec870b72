package io.omnipaxos.autoconfigure.internal;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.SpringApplication;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/** Where an application runs is told by its environment, its stack and its ancestors. */
class SurroundingsTests {

	@ParameterizedTest
	@ValueSource(strings = { "VCAP_APPLICATION", "DYNO", "NOMAD_ALLOC_ID", "K_REVISION", "CLOUD_RUN_JOB",
			"ECS_CONTAINER_METADATA_URI_V4", "RAILWAY_REPLICA_ID" })
	void everyCloudPlatformHasContainers(String variable) {
		MockEnvironment environment = new MockEnvironment().withProperty(variable, "1");
		assertThat(outsideOfTheTest(environment)).isEqualTo(Surroundings.CONTAINER);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			/usr/local/bin/own-init --verbose                                 | true
			/usr/bin/dash ./start.sh < /sbin/docker-init -- ./start.sh        | true
			/usr/bin/bash -e run.sh < su app -c run.sh < /bin/sh -c start.sh  | true
			/bin/sh run.sh < /usr/bin/python3.11 /usr/bin/supervisord -n      | true
			/usr/local/bin/supervisord                                        | true
			/usr/bin/python3 -u /usr/bin/supervisord < /sbin/tini -- start    | true
			/package/s6/s6-supervise app < /package/s6/s6-svscan -d4 -- /run  | true
			/usr/bin/runsv app < /usr/bin/runsvdir -P /service < /sbin/runit  | true
			runsv app < runsvdir -P /service < python3 -u /sbin/my_init       | true
			/usr/bin/supervise app < /usr/bin/svscan /service                 | true
			/bin/sh run.sh < /usr/bin/monit -I                                | true
			/usr/bin/bash < /usr/sbin/sshd -D < python3 /usr/bin/supervisord  | false
			/bin/sh run.sh < /usr/bin/python3 build.py supervisord            | false
			/usr/bin/bash                                                     | false
			/usr/bin/bash -l < /sbin/docker-init -- bash -l                   | false
			/opt/jdk/bin/java Launcher verify < /usr/bin/dash -c mvn verify   | false
			/usr/bin/bash run.sh < /usr/lib/systemd/systemd --system          | false
			""")
	void aContainerWasStartedForAProcessThatOnlyLaunchersPrecede(String ancestors, boolean main) {
		assertThat(ContainerProcess.onlyLaunch(List.of(ancestors.split(" < ")))).isEqualTo(main);
	}

	@Test
	void laterThreadsGetTheFirstAnswer() {
		MockEnvironment environment = new MockEnvironment().withProperty("DYNO", "1");
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

		assertThat(Surroundings.of(environment, beans)).isEqualTo(Surroundings.TEST);
		assertThat(CompletableFuture
			.supplyAsync(() -> Surroundings.of(environment, beans), (task) -> new Thread(task).start())
			.join()).isEqualTo(Surroundings.TEST);
	}

	/** In a JVM in which no test runs. */
	@Tag("full")
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			-Dnothing                       | --server.port=0                       | directory
			-Dspring.context.exit=onRefresh | --omnipaxos.cluster.discovery=dns:app | test
			-Dnothing                       | --spring.application.admin.jmx-name=a | test
			-Daugmented                     | --server.port=0                       | test
			""")
	void trainingRunsAndStartsForTestsLeaveNoData(String option, String argument, String mode) throws Exception {
		Process process = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:TieredStopAtLevel=1", option, "-cp", System.getProperty("java.class.path"),
				ModePrinter.class.getName(), argument)
			.redirectErrorStream(true)
			.start();
		assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip()).endsWith(mode);
	}

	private static Surroundings outsideOfTheTest(MockEnvironment environment) {
		return CompletableFuture.supplyAsync(() -> Surroundings.detect(environment), (task) -> new Thread(task).start())
			.join();
	}

	static final class ModePrinter {

		private ModePrinter() {
		}

		public static void main(String[] arguments) {
			if (System.getProperty("augmented") != null) {
				SpringApplication.from(ModePrinter::print).run(arguments);
			}
			else {
				print(arguments);
			}
		}

		private static void print(String[] arguments) {
			MockEnvironment environment = new MockEnvironment();
			environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
			System.out.println(ClusterMode.of(environment, new DefaultListableBeanFactory()));
		}

	}

}
