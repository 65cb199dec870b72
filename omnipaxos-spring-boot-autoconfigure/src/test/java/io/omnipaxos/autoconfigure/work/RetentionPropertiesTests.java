package io.omnipaxos.autoconfigure.work;

import java.nio.file.Path;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

@Tag("full")
@ExtendWith(OutputCaptureExtension.class)
class RetentionPropertiesTests {

	@Test
	void onlyASettingLowersWhatTheClusterHasStored(@TempDir Path directory, CapturedOutput output) {
		ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Shop.class)
			.withPropertyValues("omnipaxos.server.pid=1", "omnipaxos.cluster.nodes=1", "omnipaxos.storage.type=file",
					"omnipaxos.storage.file.path=" + directory);
		runner.withPropertyValues("omnipaxos.work.retention=90", "omnipaxos.work.maxFinished=200000")
			.run((context) -> awaitLimits(context, "90 days ago, or before 200000 others"));

		runner.withPropertyValues("omnipaxos.work.retention=").run((context) -> {
			Awaitility.await().untilAsserted(() -> assertThat(output).contains("keeps its stored value of 90 days"));
			awaitLimits(context, "90 days ago, or before 200000 others");
		});

		runner.withPropertyValues("omnipaxos.work.retention=7d")
			.run((context) -> awaitLimits(context, "7 days ago, or before 200000 others"));
	}

	/** The refusal for an unknown ID names them. */
	private static void awaitLimits(ApplicationContext context, String limits) {
		DurableWork work = context.getBean(DurableWork.class);
		Awaitility.await()
			.untilAsserted(
					() -> assertThatException().isThrownBy(work.cancel("unknown")::join).withMessageEndingWith(limits));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Durable
		void send(String receipt) {
		}

	}

}
