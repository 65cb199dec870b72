package io.omnipaxos.autoconfigure.internal.settings;

import org.junit.jupiter.api.Test;

import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

class JsonMapperPreferenceTests {

	private static final String CODECS = "spring.http.codecs.preferred-json-mapper";

	private final MockEnvironment environment = new MockEnvironment();

	@Test
	void anApplicationWithOnlyJackson2KeepsItUnlessItSaysOtherwise() {
		JsonMapperPreference.apply(this.environment, (type) -> type.contains("jackson2"));

		assertThat(this.environment.getProperty(CODECS)).isEqualTo("jackson2");
		assertThat(this.environment.withProperty(CODECS, "jackson").getProperty(CODECS)).isEqualTo("jackson");
	}

	@Test
	void anApplicationWithBothVersionsIsLeftAlone() {
		JsonMapperPreference.apply(this.environment, (type) -> true);

		assertThat(this.environment.getProperty(CODECS)).isNull();
	}

}
