package com.example.totals;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@OmniPaxosTest(properties = "spring.flyway.locations=classpath:db/totals")
class ImportsTests {

	@Test
	void anImportEndsWhenTheTableOfItsNodeHasAllPortions(TestCluster cluster) {
		String lines = IntStream.range(0, 2_500)
			.mapToObj("{\"key\": \"k%s\", \"value\": 2}\r\n"::formatted)
			.collect(Collectors.joining());

		assertThat(send(cluster, lines).entries()).isEqualTo(2_500);
		assertThat(cluster.bean(1, KeyValueRows.class).total()).isEqualTo(new KeyValueRows.Total(2_500, 5_000));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"value\": 2}", "null", "{\"key\": \"k1\", \"value\": 2.5}",
			"[{\"key\": \"k1\", \"value\": 2}]", "k1,2" })
	void aBadEntryIsRefusedWithItsLine(String entry, TestCluster cluster) {
		Imports.Imported refused = send(cluster, "{\"key\": \"k0\", \"value\": 2}\n" + entry);

		assertThat(refused.entries()).isZero();
		assertThat(refused.result()).startsWith("Line 2: ");
	}

	private static Imports.Imported send(TestCluster cluster, String json) {
		ByteArrayInputStream body = new ByteArrayInputStream(json.getBytes(StandardCharsets.UTF_8));
		return Objects.requireNonNull(cluster.bean(1, Imports.class).importAll(body).getBody());
	}

}
