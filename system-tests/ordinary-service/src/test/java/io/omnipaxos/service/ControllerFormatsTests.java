package io.omnipaxos.service;

import org.junit.jupiter.api.Test;

import org.springframework.http.converter.HttpMessageConverter;
import org.springframework.http.converter.HttpMessageConverters;

import static org.assertj.core.api.Assertions.assertThat;

class ControllerFormatsTests {

	/** Spring gives such a format a default mapper, which shows hidden fields. */
	@Test
	void theStarterAddsNoFormatToControllers() {
		assertThat(HttpMessageConverters.forServer().registerDefaults().build())
			.flatMap(HttpMessageConverter::getSupportedMediaTypes)
			.map(Object::toString)
			.contains("application/json")
			.noneMatch((type) -> type.matches(".*(cbor|smile|yaml|protobuf).*"));
	}

}
