package io.omnipaxos.http;

import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.message.Envelope;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Short requests that replace a stream are accepted once, in order, and only from the
 * node that has started the series.
 */
class ShortRequestTests {

	private static final String SECRET = "the secret that all nodes share.";

	private static final Envelope FIRST = TestNode.heartbeat(2, 1, 1);

	private static final Envelope SECOND = TestNode.heartbeat(2, 1, 2);

	private final RecordingHandler handler = new RecordingHandler();

	private final HttpClient http = HttpClient.newHttpClient();

	private TestNode node;

	private Map<String, String> opening;

	private HttpResponse<String> answer;

	@BeforeEach
	void askNode() throws Exception {
		this.node = new TestNode(1, TestNode.settings(), StreamSecurity.ofSecret(SECRET), TestNode.freePorts(1, 2, 3),
				TestNode::tomcat)
			.start(this.handler);
		this.opening = HandMadeStream.headers(1);
		this.opening.put("OmniPaxos-Time", Long.toString(System.currentTimeMillis()));
		this.opening.put("OmniPaxos-Nonce", HandMadeProof.nonce(this.opening));
		Map<String, String> question = new HashMap<>(this.opening);
		question.put("OmniPaxos-Proof", HandMadeProof.question(SECRET, this.opening));
		this.answer = send(question, null);
		assertThat(this.answer.statusCode()).isEqualTo(204);
	}

	@AfterEach
	void stopNode() {
		this.node.close();
	}

	@Test
	void aFrameMayBeSpreadOverSeveral() throws Exception {
		byte[] frames = HandMadeStream.frame(FIRST);

		assertThat(status(1, false, Arrays.copyOf(frames, 3))).isEqualTo(204);
		assertThat(status(2, false, Arrays.copyOfRange(frames, 3, 20))).isEqualTo(204);
		assertThat(this.handler.received()).isEmpty();
		assertThat(status(3, true, Arrays.copyOfRange(frames, 20, frames.length))).isEqualTo(204);

		assertThat(this.handler.received()).containsExactly(FIRST);
		assertThat(status(4, false, frames)).as("after the last").isEqualTo(409);
	}

	@Test
	void eachIsTakenOnceAndInOrder() throws Exception {
		byte[] first = HandMadeStream.frame(FIRST);
		byte[] second = HandMadeStream.frame(SECOND);
		assertThat(status(2, false, second)).as("before the first").isEqualTo(409);
		assertThat(status(1, false, first)).isEqualTo(204);
		assertThat(status(1, false, first)).as("again, with a challenge that is used up").isEqualTo(401);
		assertThat(status(3, false, second)).as("too early").isEqualTo(409);
		assertThat(status(2, false, second)).isEqualTo(204);
		assertThat(status(2, false, second)).as("again").isEqualTo(409);

		assertThat(this.handler.received()).containsExactly(FIRST, SECOND);
	}

	@Test
	void withoutASecretEachIsTakenOnceToo() throws Exception {
		byte[] first = HandMadeStream.frame(FIRST);
		RecordingHandler open = new RecordingHandler();
		try (TestNode unlocked = new TestNode(1, TestNode.settings(), TestNode.freePorts(1, 2, 3)).start(open)) {
			for (String last : List.of("", "OmniPaxos-Last")) {
				HttpRequest.Builder request = HttpRequest.newBuilder(unlocked.uri())
					.POST(BodyPublishers.ofByteArray(first));
				HandMadeStream.headers(last.isEmpty() ? 7 : 8).forEach(request::setHeader);
				request.setHeader("OmniPaxos-Request", "1");
				if (!last.isEmpty()) {
					request.setHeader(last, "true");
				}
				assertThat(this.http.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(204);
				assertThat(this.http.send(request.build(), BodyHandlers.ofString()).statusCode()).isEqualTo(409);
			}
		}
		assertThat(open.received()).containsExactly(FIRST, FIRST);
	}

	@Test
	void aProofCoversNumberAndBody() throws Exception {
		byte[] first = HandMadeStream.frame(FIRST);
		byte[] second = HandMadeStream.frame(SECOND);
		assertThat(status(1, false, first)).isEqualTo(204);

		Map<String, String> proven = proven(3, false, second);
		proven.put("OmniPaxos-Request", "2");
		assertThat(send(proven, second).statusCode()).isEqualTo(401);
		assertThat(send(proven(2, false, first), second).statusCode()).isEqualTo(401);
		Map<String, String> unproven = proven(2, false, second);
		unproven.remove("OmniPaxos-Proof");
		assertThat(send(unproven, second).statusCode()).isEqualTo(401);

		assertThat(this.handler.received()).containsExactly(FIRST);
	}

	@Test
	void aLongerOneThanProxiesLetPassIsRefused() throws Exception {
		assertThat(status(1, false, new byte[(1 << 20) + 1])).isEqualTo(413);
	}

	private int status(long number, boolean last, byte[] body) throws Exception {
		return send(proven(number, last, body), body).statusCode();
	}

	private Map<String, String> proven(long number, boolean last, byte[] body) throws Exception {
		Map<String, String> headers = new HashMap<>(this.opening);
		headers.put("OmniPaxos-Request", Long.toString(number));
		if (last) {
			headers.put("OmniPaxos-Last", "true");
		}
		headers.put("OmniPaxos-Digest",
				Base64.getUrlEncoder()
					.withoutPadding()
					.encodeToString(MessageDigest.getInstance("SHA-256").digest(body)));
		String challenge = this.answer.headers().firstValue("OmniPaxos-Challenge").orElseThrow();
		headers.put("OmniPaxos-Challenge", challenge);
		headers.put("OmniPaxos-Proof", HandMadeProof.shortRequest(SECRET, headers, challenge,
				this.answer.headers().firstValue("OmniPaxos-Storage").orElseThrow()));
		return headers;
	}

	private HttpResponse<String> send(Map<String, String> headers, byte[] body) throws Exception {
		HttpRequest.Builder request = HttpRequest.newBuilder(this.node.uri());
		headers.forEach(request::setHeader);
		return this.http.send((body != null) ? request.POST(BodyPublishers.ofByteArray(body)).build() : request.build(),
				BodyHandlers.ofString());
	}

}
