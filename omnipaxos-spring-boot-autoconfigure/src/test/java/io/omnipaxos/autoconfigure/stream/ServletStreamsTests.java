package io.omnipaxos.autoconfigure.stream;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.core.MethodParameter;
import org.springframework.http.ResponseEntity;

import static org.assertj.core.api.Assertions.assertThat;

class ServletStreamsTests {

	@ParameterizedTest
	@CsvSource({ "stream, true", "entityOfStream, true", "entityOfAnything, true", "entityOfText, false" })
	void anEntityThatCannotHoldAStreamIsLeftToOtherHandlers(String method, boolean claimed) throws Exception {
		MethodParameter result = new MethodParameter(Controller.class.getMethod(method), -1);
		assertThat(new ServletStreams(null).supportsReturnType(result)).isEqualTo(claimed);
	}

	interface Controller {

		ChangeStream<String> stream();

		ResponseEntity<ChangeStream<String>> entityOfStream();

		ResponseEntity<?> entityOfAnything();

		ResponseEntity<String> entityOfText();

	}

}
