package io.omnipaxos.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

import org.apache.catalina.connector.Connector;
import org.apache.catalina.connector.CoyoteAdapter;
import org.apache.catalina.core.StandardContext;
import org.apache.coyote.Request;
import org.apache.coyote.Response;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.tomcat.TomcatWebServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The web server also has to complete a stream whose connection is lost. Otherwise, the
 * stream would delay each graceful shutdown until its timeout.
 */
@Tag("long")
class LostStreamsTests {

	private static final int STREAMS = 10;

	private static final byte[] NOT_A_FRAME = ByteBuffer.allocate(104).putInt(100).array();

	private static TestNode node;

	private static volatile boolean lingering;

	private static long number;

	@BeforeAll
	static void start() {
		node = new TestNode(1, TestNode.settings(), TestNode.freePorts(1, 2, 3)).start(new RecordingHandler());
		Connector connector = server().getTomcat().getConnector();
		connector.getProtocolHandler().setAdapter(new LingeringAdapter(connector));
	}

	@AfterEach
	void turnAtOnce() {
		lingering = false;
	}

	@AfterAll
	static void stop() {
		node.close();
	}

	@Test
	void streamsThatAreResetAreOver() throws IOException {
		for (int i = 0; i < STREAMS; i++) {
			try (HandMadeStream stream = open()) {
				awaitOpen(1);
				stream.reset();
			}
			awaitOpen(0);
		}
	}

	@Test
	void streamsThatEndInTheMiddleAreOver() throws IOException {
		endStreamsInTheMiddle();
	}

	@Test
	void streamsThatAreLostWhileTheWebServerTurnsFromTheirRequestAreOver() throws IOException {
		lingering = true;
		endStreamsInTheMiddle();
	}

	@Test
	void streamsThatAreRefusedAndResetAreOver() throws IOException {
		for (int i = 0; i < STREAMS; i++) {
			try (HandMadeStream stream = open()) {
				stream.send(NOT_A_FRAME).reset();
			}
		}
		open().send(NOT_A_FRAME).awaitEnd();
		awaitOpen(0);
	}

	@Test
	void streamsThatAreLostWhileTheyAreAnsweredDoNotSpoilThoseAfterThem() throws IOException {
		for (int i = 0; i < 4; i++) {
			open().send(NOT_A_FRAME).reset();
		}
		for (int i = 0; i < 4; i++) {
			try (HandMadeStream stream = open()) {
				assertThat(stream.send(NOT_A_FRAME).status()).isEqualTo(400);
			}
		}
		awaitOpen(0);
	}

	@Test
	void streamsThatAreResetWhenTheyHaveBeenRefusedAreOver() throws IOException {
		for (int i = 0; i < STREAMS; i++) {
			try (HandMadeStream stream = open()) {
				assertThat(stream.send(NOT_A_FRAME).status()).isEqualTo(400);
				stream.reset();
			}
		}
		awaitOpen(0);
	}

	private static void endStreamsInTheMiddle() throws IOException {
		for (int i = 0; i < STREAMS; i++) {
			HandMadeStream stream = open();
			awaitOpen(1);
			stream.close();
			awaitOpen(0);
		}
	}

	private static HandMadeStream open() throws IOException {
		return HandMadeStream.open(node.uri(), HandMadeStream.headers(++number));
	}

	private static void awaitOpen(long requests) {
		StandardContext context = (StandardContext) server().getTomcat().getHost().findChildren()[0];
		Awaitility.await()
			.pollInterval(Duration.ofMillis(10))
			.untilAsserted(() -> assertThat(context.getInProgressAsyncCount()).isEqualTo(requests));
	}

	private static TomcatWebServer server() {
		return (TomcatWebServer) node.server();
	}

	/**
	 * Stops handling the request of a stream when its connection is lost, if configured.
	 */
	private static final class LingeringAdapter extends CoyoteAdapter {

		private LingeringAdapter(Connector connector) {
			super(connector);
		}

		@Override
		public void service(Request request, Response response) throws Exception {
			super.service(request, response);
			if (lingering) {
				Awaitility.await().until(response::isError);
			}
		}

	}

}
