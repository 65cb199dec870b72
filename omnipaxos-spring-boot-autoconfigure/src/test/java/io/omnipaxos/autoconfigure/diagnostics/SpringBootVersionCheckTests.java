package io.omnipaxos.autoconfigure.diagnostics;

import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.MockedStatic;
import org.mockito.Mockito;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** An application on an earlier Spring Boot does not start. */
@ExtendWith(OutputCaptureExtension.class)
class SpringBootVersionCheckTests {

	private final SpringApplicationBuilder application = new SpringApplicationBuilder(Object.class)
		.web(WebApplicationType.NONE);

	@ParameterizedTest
	@ValueSource(strings = { "3.5.16", "4.0.0", "4.1.2" })
	void earlierVersionsAreRefusedWithAnAnalysis(String version, CapturedOutput output) {
		try (MockedStatic<SpringBootVersion> boot = Mockito.mockStatic(SpringBootVersion.class)) {
			boot.when(SpringBootVersion::getVersion).thenReturn(version);
			assertThatIllegalStateException().isThrownBy(this.application::run);
		}
		assertThat(output).contains("APPLICATION FAILED TO START",
				"needs Spring Boot 4.2 or later, but the application has Spring Boot " + version);
	}

	@ParameterizedTest
	@ValueSource(strings = { "4.2.0", "4.10.0", "10.0.0" })
	void laterVersionsStart(String version) {
		try (MockedStatic<SpringBootVersion> boot = Mockito.mockStatic(SpringBootVersion.class)) {
			boot.when(SpringBootVersion::getVersion).thenReturn(version);
			try (ConfigurableApplicationContext context = this.application.run()) {
				assertThat(context.isRunning()).isTrue();
			}
		}
	}

}
