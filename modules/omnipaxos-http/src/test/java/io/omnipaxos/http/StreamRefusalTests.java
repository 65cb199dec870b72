package io.omnipaxos.http;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.internal.recognising.Members;
import io.omnipaxos.http.internal.recognising.StreamOpening;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.http.internal.sending.Retry;
import io.omnipaxos.node.internal.release.FormatLevel;
import io.omnipaxos.node.internal.release.Release;
import io.omnipaxos.support.internal.format.FormatLevels;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * An invalid stream is answered with a status and a reason, and none of its messages
 * reach a log. The next stream is served normally.
 */
class StreamRefusalTests {

	private final RecordingHandler handler = new RecordingHandler();

	private final HttpClient http = HttpClient.newHttpClient();

	private TestNode node;

	private long number = 1;

	@BeforeEach
	void startNode() {
		this.node = new TestNode(1, TestNode.settings(), TestNode.freePorts(1, 2, 3));
		this.node.start(this.handler);
	}

	@AfterEach
	void stopNode() {
		this.node.close();
	}

	@Test
	void aBatchPostedByHandIsTaken() throws Exception {
		byte[] body = HandMadeStream.frame(heartbeat(1), heartbeat(2));

		assertThat(post(Map.of("Content-Type", "application/cbor; charset=utf-8"), body).statusCode()).isEqualTo(204);

		assertThat(this.handler.received()).containsExactly(heartbeat(1), heartbeat(2));
	}

	@Test
	void aBatchWithoutContentTypeIsTakenAsCbor() throws Exception {
		assertThat(post(Map.of(), HandMadeStream.frame(heartbeat(1))).statusCode()).isEqualTo(204);
		assertThat(this.handler.received()).containsExactly(heartbeat(1));
	}

	@ParameterizedTest
	@CsvSource({ "-2, 400, 2 releases older", "-1, 204, ''", "0, 204, ''", "1, 204, ''", "3, 400, 3 releases newer" })
	void onlyNeighbouringReleasesAreAccepted(int distance, int status, String reason) throws Exception {
		HttpResponse<String> answer = post(Map.of("OmniPaxos-Release", Integer.toString(Release.CURRENT + distance)),
				HandMadeStream.frame(heartbeat(1)));

		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.body()).contains(reason);
		assertThat(this.handler.received()).hasSize((status == 204) ? 1 : 0);
	}

	@Test
	void thePreviousReleaseIsRefusedAtTheNewestFormatLevel() {
		Map<String, String> headers = new HashMap<>(HandMadeStream.headers(1));
		headers.put("OmniPaxos-Release", Integer.toString(Release.PREVIOUS));
		FormatLevel level = new FormatLevel();
		level.update(FormatLevels.NEWEST);

		assertThatExceptionOfType(StreamRefusedException.class)
			.isThrownBy(() -> StreamOpening.read(headers::get, level))
			.withMessageContaining("can't read the cluster's format level 11");
	}

	static Stream<Arguments> wrongHeaders() {
		return Stream.of(Arguments.of("OmniPaxos-Cluster", "another", 403), Arguments.of("OmniPaxos-From", "9", 403),
				Arguments.of("OmniPaxos-From", "1", 403), Arguments.of("OmniPaxos-To", "3", 421),
				Arguments.of("OmniPaxos-Role", "king", 400), Arguments.of("OmniPaxos-Protocol", "2", 400),
				Arguments.of("OmniPaxos-Release", "latest", 400), Arguments.of("OmniPaxos-Members", "1,2 2/2", 409),
				Arguments.of("OmniPaxos-Members", "1,2,3,4 3/3", 409),
				Arguments.of("OmniPaxos-Members", "1,2,3 3/1", 409), Arguments.of("OmniPaxos-Members", " ", 400),
				Arguments.of("OmniPaxos-From", "two", 400), Arguments.of("OmniPaxos-From", "-2", 400),
				Arguments.of("OmniPaxos-From", "99999999999999999999", 400),
				Arguments.of("OmniPaxos-Configuration", "2147483648", 400), Arguments.of("OmniPaxos-Storage", " ", 400),
				Arguments.of("OmniPaxos-Stream", "0", 400), Arguments.of("Content-Type", "text/plain", 415));
	}

	@ParameterizedTest
	@MethodSource("wrongHeaders")
	void aStreamThatOpensWronglyIsRefusedWithAReason(String header, String value, int status) throws Exception {
		HttpResponse<String> answer = post(Map.of(header, value), HandMadeStream.frame(heartbeat(1)));

		assertThat(answer.statusCode()).isEqualTo(status);
		assertThat(answer.headers().firstValue("Content-Type")).hasValue("application/problem+json");
		assertThat(answer.body()).contains("\"detail\":\"", "\"action\":\"");
		assertNothingButServes();
	}

	@ParameterizedTest
	@MethodSource("wrongHeaders")
	void whoAsksIsToldTheSame(String header, String value, int status) throws Exception {
		if (!header.equals("Content-Type")) {
			HttpRequest question = request(Map.of(header, value)).GET().build();
			assertThat(this.http.send(question, BodyHandlers.ofString()).statusCode()).isEqualTo(status);
		}
	}

	@Test
	void whoAsksMayOpenAStream() throws Exception {
		HttpRequest question = request(Map.of()).GET().build();
		assertThat(this.http.send(question, BodyHandlers.ofString()).statusCode()).isEqualTo(204);
	}

	@Test
	void aNodeOfAClusterOfOthersIsToldWhatDiffers() throws Exception {
		HttpResponse<String> answer = post(Map.of("OmniPaxos-Members", "1,2,3,4 3/3"), new byte[0]);

		assertThat(answer.body()).contains(
				"This node has the members and quorums 1,2,3 2/2, and the sender 1,2,3,4 3/3",
				"'omnipaxos.cluster.nodes'", "'omnipaxos.cluster.flexible-quorum'");
	}

	@Test
	void membersAreWrittenInALimitedLength() throws Exception {
		assertThat(post(Map.of("OmniPaxos-Members", "1".repeat(2_048)), new byte[0]).statusCode()).isEqualTo(409);
		assertThat(post(Map.of("OmniPaxos-Members", "1".repeat(2_049)), new byte[0]).statusCode()).isEqualTo(400);
	}

	@Test
	void aNodeThatDoesNotSayWhetherItVotesIsRefused() throws Exception {
		HttpRequest.Builder question = HttpRequest.newBuilder(this.node.uri()).GET();
		HandMadeStream.headers(1)
			.entrySet()
			.stream()
			.filter((header) -> !header.getKey().equals("OmniPaxos-Role"))
			.forEach((header) -> question.header(header.getKey(), header.getValue()));

		HttpResponse<String> answer = this.http.send(question.build(), BodyHandlers.ofString());

		assertThat(answer.statusCode()).isEqualTo(400);
		assertThat(answer.body()).contains("The sender's description of itself is invalid", "'member' or 'learner'");
	}

	@Test
	void aStreamWithoutHeadersIsRefused() throws Exception {
		HttpRequest request = HttpRequest.newBuilder(this.node.uri()).POST(BodyPublishers.noBody()).build();
		assertThat(this.http.send(request, BodyHandlers.ofString()).statusCode()).isEqualTo(400);
	}

	@Test
	void aMalformedFrameIsRefused() throws Exception {
		byte[] garbage = ByteBuffer.allocate(104).putInt(100).array();
		assertThat(post(Map.of("Content-Type", "application/cbor"), garbage).statusCode()).isEqualTo(400);
		assertNothingButServes();
	}

	@Test
	void aTruncatedFrameIsRefused() throws Exception {
		byte[] frame = HandMadeStream.frame(heartbeat(1));
		assertThat(post(Map.of(), Arrays.copyOf(frame, frame.length - 1)).statusCode()).isEqualTo(400);
		assertNothingButServes();
	}

	@Test
	void aFrameOverTheLimitIsRefusedBeforeItIsThere() throws Exception {
		byte[] header = ByteBuffer.allocate(8).putInt((32 << 20) + 1).array();
		try (HandMadeStream stream = HandMadeStream.open(this.node.uri(), HandMadeStream.headers(this.number++))) {
			assertThat(stream.send(header).status()).isEqualTo(413);
		}
		assertNothingButServes();
	}

	@Test
	void jsonIsRefused() throws Exception {
		byte[] json = ByteBuffer.allocate(16)
			.putInt(12)
			.put("{\"log\":\"kv\"}".getBytes(StandardCharsets.UTF_8))
			.array();
		assertThat(post(Map.of("Content-Type", "application/json"), json).statusCode()).isEqualTo(415);
		assertThat(post(Map.of("Content-Type", "application/cbor"), json).statusCode()).isEqualTo(400);
		assertNothingButServes();
	}

	@Test
	void aMessageInTheNameOfAnotherNodeIsRefused() throws Exception {
		Envelope foreign = new Envelope(new NodeId(3), new NodeId(1), 1, heartbeat(1).message());
		assertThat(post(Map.of(), HandMadeStream.frame(foreign)).statusCode()).isEqualTo(403);
		assertNothingButServes();
	}

	@Test
	void aNodeThatDoesNotRunAsksToComeBackLater() throws Exception {
		this.node.transport.close();
		HttpResponse<String> answer = post(Map.of(), new byte[0]);
		assertThat(answer.statusCode()).isEqualTo(503);
		assertThat(answer.headers().firstValue("Retry-After")).hasValue("1");
	}

	private void assertNothingButServes() throws IOException, InterruptedException {
		assertThat(this.handler.received()).isEmpty();
		assertThat(post(Map.of(), HandMadeStream.frame(heartbeat(7))).statusCode()).isEqualTo(204);
		assertThat(this.handler.received()).containsExactly(heartbeat(7));
	}

	private HttpResponse<String> post(Map<String, String> changed, byte[] body)
			throws IOException, InterruptedException {
		return this.http.send(request(changed).POST(BodyPublishers.ofByteArray(body)).build(), BodyHandlers.ofString());
	}

	private HttpRequest.Builder request(Map<String, String> changed) {
		HttpRequest.Builder request = HttpRequest.newBuilder(this.node.uri());
		HandMadeStream.headers(this.number++).forEach(request::setHeader);
		changed.forEach(request::setHeader);
		return request;
	}

	private static Envelope heartbeat(long round) {
		return TestNode.heartbeat(2, 1, round);
	}

}
