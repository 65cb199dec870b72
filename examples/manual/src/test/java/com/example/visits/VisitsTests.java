package com.example.visits;

import java.util.stream.IntStream;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.ReplicatedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

@Tag("full")
class VisitsTests {

	@ParameterizedTest
	@CsvSource({ "unrelated=1, 100", "omnipaxos.retain.visit=7, 7" })
	void theAnnotationOrThePropertySaysHowManyEntriesStay(String property, int retained) {
		try (ConfigurableApplicationContext context = start(property)) {
			Visits visits = context.getBean(Visits.class);
			IntStream.range(0, 300).forEach((page) -> visits.add("p" + page).join());
			await().until(() -> visits.recent().get(0) instanceof LogEntry.Trimmed);
			context.getBean("visitLog", ReplicatedLog.class).snapshot(true).join();
			assertThat(visits.recent()).hasSize(1 + retained);
		}
	}

	@ParameterizedTest
	@CsvSource({ "omnipaxos.retain.visits=7, one of [visit]", "omnipaxos.retain.visit=-1, at least one entry" })
	void aWrongPropertyStopsTheStart(String property, String reason) {
		assertThatException().isThrownBy(() -> start(property)).withStackTraceContaining(reason);
	}

	private static ConfigurableApplicationContext start(String property) {
		return new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.run("--omnipaxos.cluster.nodes=1", "--omnipaxos.server.pid=1", "--omnipaxos.storage.type=memory",
					"--" + property);
	}

	@SpringBootApplication
	static class Application {

	}

}
