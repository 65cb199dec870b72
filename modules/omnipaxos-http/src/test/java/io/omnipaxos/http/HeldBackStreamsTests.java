package io.omnipaxos.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntFunction;

import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.ProposalMessage.Propose;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A servlet filter of the application prevents streams from arriving, because it reads
 * each request to its end first, or does not support asynchronous requests. Messages are
 * then sent in short requests.
 */
@ExtendWith(OutputCaptureExtension.class)
class HeldBackStreamsTests {

	private static final NodeId ONE = new NodeId(1);

	private static final NodeId TWO = new NodeId(2);

	private final Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);

	private final RecordingHandler one = new RecordingHandler();

	private final RecordingHandler two = new RecordingHandler();

	private final AtomicBoolean wholeBodies = new AtomicBoolean(true);

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("full")
	void messagesArriveInShortRequestsUntilStreamsDo(boolean secret, CapturedOutput output) {
		StreamSecurity security = secret ? StreamSecurity.ofSecret("a secret that only the nodes know")
				: StreamSecurity.NONE;
		try (TestNode first = node(1, security, this::readingAhead);
				TestNode second = node(2, security, TestNode::tomcat)) {
			first.start(this.one);
			second.start(this.two);

			patiently().untilAsserted(() -> assertThat(detail(second)).startsWith("short requests to http"));
			assertThat(output)
				.contains("does not receive the data of an open stream: a request arrives only when it has ended");
			List<Envelope> messages = List.of(second.to(1, 1), proposal(3 << 20), second.to(1, 2), proposal(10));
			second.transport.send(TestNode.LOG, messages);
			patiently()
				.untilAsserted(() -> assertThat(this.one.received()).containsExactlyInAnyOrderElementsOf(messages));

			this.wholeBodies.set(false);
			patiently().untilAsserted(() -> assertThat(detail(second)).startsWith("stream to http"));
			second.transport.send(TestNode.LOG, List.of(second.to(1, 3)));
			patiently().untilAsserted(() -> assertThat(this.one.received()).contains(second.to(1, 3)));
			assertThat(this.two.connected()).containsOnly(ONE);
			assertThat(detail(first)).startsWith("stream to http");
		}
	}

	@Test
	void aFilterThatKnowsNoAsynchronousRequestsIsNamed(CapturedOutput output) {
		// A refusal that comes too late looks like a stream that is held back.
		try (TestNode first = node(1, StreamSecurity.NONE, HeldBackStreamsTests::withoutAsync);
				TestNode second = node(2, StreamSecurity.NONE, TestNode::tomcat, Duration.ofSeconds(20))) {
			first.start(this.one);
			second.start(this.two);

			patiently().untilAsserted(() -> assertThat(detail(second)).startsWith("short requests to http"));
			assertThat(output).contains(
					"Peer streams are asynchronous requests, which a filter of this application does not support");
			second.transport.send(TestNode.LOG, List.of(second.to(1, 1)));
			patiently().untilAsserted(() -> assertThat(this.one.received()).containsExactly(second.to(1, 1)));
		}
	}

	@Test
	@Tag("full")
	void aSeriesEndsWhenItsSenderStops() {
		try (TestNode first = node(1, StreamSecurity.NONE, this::readingAhead);
				TestNode second = node(2, StreamSecurity.NONE, TestNode::tomcat)) {
			first.start(this.one);
			second.start(this.two);
			patiently().untilAsserted(() -> assertThat(detail(second)).startsWith("short requests to http"));

			second.transport.send(TestNode.LOG, List.of(second.to(1, 1)));
			second.transport.close();

			assertThat(this.one.received()).containsExactly(second.to(1, 1));
			second.start(this.two);
			patiently().untilAsserted(() -> assertThat(detail(second)).startsWith("short requests to http"));
		}
	}

	private TestNode node(long pid, StreamSecurity security, IntFunction<ConfigurableServletWebServerFactory> servers) {
		return node(pid, security, servers, TestNode.settings().answerTimeout());
	}

	private TestNode node(long pid, StreamSecurity security, IntFunction<ConfigurableServletWebServerFactory> servers,
			Duration answerTimeout) {
		StreamSettings usual = TestNode.settings();
		StreamSettings quick = new StreamSettings(usual.path(), usual.maxFrameBytes(), usual.connectTimeout(),
				answerTimeout, Duration.ofMinutes(1), usual.minBackoff(), Duration.ofMillis(100),
				Duration.ofSeconds(10), usual.maxQueuedMessages(), usual.maxQueuedBytes());
		return new TestNode(pid, quick, security, this.ports, servers);
	}

	private static String detail(TestNode of) {
		NodeId peer = of.pid.equals(ONE) ? TWO : ONE;
		return of.transport.connections().get(peer).detail();
	}

	private static Envelope proposal(int bytes) {
		return new Envelope(TWO, ONE, 1,
				new Propose(List.of(new Entry.Command(new ProposalId(TWO, 1, bytes), Payload.of(new byte[bytes])))));
	}

	private ConfigurableServletWebServerFactory readingAhead(int port) {
		return filtered(port,
				(request, response, chain) -> chain.doFilter(
						this.wholeBodies.get() ? new WholeRequest((HttpServletRequest) request) : request, response),
				true);
	}

	private static ConfigurableServletWebServerFactory withoutAsync(int port) {
		return filtered(port, (request, response, chain) -> chain.doFilter(request, response), false);
	}

	private static ConfigurableServletWebServerFactory filtered(int port, Filter filter, boolean async) {
		TomcatServletWebServerFactory factory = TestNode.tomcat(port);
		factory.addInitializers((context) -> {
			FilterRegistration.Dynamic registration = context.addFilter("filter", filter);
			registration.setAsyncSupported(async);
			registration.addMappingForUrlPatterns(null, false, "/*");
		});
		return factory;
	}

	private static ConditionFactory patiently() {
		return Awaitility.await().atMost(Duration.ofSeconds(30)).pollInterval(Duration.ofMillis(10));
	}

	/**
	 * Like the request of a filter that reads bodies: no data are available before the
	 * body is complete.
	 */
	private static final class WholeRequest extends HttpServletRequestWrapper {

		private final InputStream body;

		WholeRequest(HttpServletRequest request) throws IOException {
			super(request);
			this.body = new ByteArrayInputStream(request.getInputStream().readAllBytes());
		}

		@Override
		public ServletInputStream getInputStream() {
			return new ServletInputStream() {

				@Override
				public int read() throws IOException {
					return WholeRequest.this.body.read();
				}

				@Override
				public boolean isFinished() {
					return false;
				}

				@Override
				public boolean isReady() {
					return true;
				}

				@Override
				public void setReadListener(ReadListener listener) {
					throw new UnsupportedOperationException();
				}

			};
		}

	}

}
