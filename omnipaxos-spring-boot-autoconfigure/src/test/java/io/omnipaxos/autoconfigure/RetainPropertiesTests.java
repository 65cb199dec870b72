package io.omnipaxos.autoconfigure;

import java.util.List;
import java.util.Map;

import io.omnipaxos.autoconfigure.internal.OmniPaxosProperties;
import io.omnipaxos.node.EntryType;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(OutputCaptureExtension.class)
class RetainPropertiesTests {

	private final MockEnvironment environment = new MockEnvironment();

	@ParameterizedTest
	@CsvSource(textBlock = """
			0,   OMNIPAXOS_RETAIN_KEY_VALUE, 100, 0,   true
			500, OMNIPAXOS_RETAIN_KEY_VALUE, 100, 500, true
			100, OMNIPAXOS_RETAIN_KEY_VALUE, 0,   0,   true
			100, OMNIPAXOS_RETAIN_KEY_VALUE, 100, 100, false
			500, omnipaxos.retain.key-value, 100, 500, true
			100, omnipaxos.retain.key-value, 500, 500, true
			# For Spring Boot, this is the same property, which the variable overrides.
			500, OMNIPAXOS_RETAIN_KEYVALUE,  100, 100, false
			""")
	void ofTwoSpellingsTheOneThatKeepsMoreApplies(String exact, String otherKey, String other, long applied,
			boolean warned, CapturedOutput output) {
		this.environment.setProperty("omnipaxos.retain.keyValue", exact);
		if (otherKey.contains(".")) {
			this.environment.setProperty(otherKey, other);
		}
		else {
			this.environment.getPropertySources()
				.addFirst(new SystemEnvironmentPropertySource("systemEnvironment", Map.of(otherKey, other)));
		}
		Retentions retentions = new Retentions(
				Binder.get(this.environment).bindOrCreate("omnipaxos", OmniPaxosProperties.class).retain());

		assertThat(retentions.byLog(new NodeLogs(List.of(EntryType.ofBytes("keyValue"))), this.environment))
			.isEqualTo(Map.of("keyValue", applied));
		assertThat(output.getAll().contains("Log keyValue has different retentions")).isEqualTo(warned);
	}

}
