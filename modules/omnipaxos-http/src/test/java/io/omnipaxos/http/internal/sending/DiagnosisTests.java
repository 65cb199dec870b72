package io.omnipaxos.http.internal.sending;

import java.io.EOFException;
import java.net.URI;
import java.net.http.HttpTimeoutException;
import java.util.concurrent.CompletionException;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DiagnosisTests {

	private final Diagnosis diagnosis = new Diagnosis(new NodeId(2), false, () -> "");

	/** As that of a process that is suspended. */
	@Test
	void aPeerThatIsSilentDoesNotAnswerInTime() {
		assertThat(this.diagnosis.ofQuestion(new CompletionException(new HttpTimeoutException("request timed out")),
				URI.create("http://kv-2")))
			.isEqualTo("it does not answer in time");
	}

	@Test
	void aPeerThatHasEndedHasClosedTheConnection() {
		assertThat(this.diagnosis.ofStream(new EOFException())).isEqualTo("it has closed the connection");
	}

}
