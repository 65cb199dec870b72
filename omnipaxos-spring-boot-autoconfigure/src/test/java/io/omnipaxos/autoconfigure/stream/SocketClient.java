package io.omnipaxos.autoconfigure.stream;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.omnipaxos.test.internal.Patience;

/** Reads a response when it is told to. With HTTP/1.0, its end closes the socket. */
final class SocketClient implements AutoCloseable {

	private final Socket socket = new Socket();

	private final StringBuilder received = new StringBuilder();

	SocketClient(int port, String path, String... headers) throws IOException {
		this(port,
				"GET %s HTTP/1.0\r\nHost: localhost\r\nAccept: text/event-stream\r\n%s\r\n"
					.formatted(path, Stream.of(headers).map((header) -> header + "\r\n").collect(Collectors.joining()))
					.getBytes(StandardCharsets.US_ASCII));
	}

	private SocketClient(int port, byte[] request) throws IOException {
		this.socket.setReceiveBufferSize(64 << 10);
		this.socket.setSoTimeout((int) Patience.LIMIT.toMillis());
		this.socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
		this.socket.getOutputStream().write(request);
	}

	/** Its windows are so large that only the socket holds the server back. */
	static SocketClient overHttp2(int port, String path, String authorization) throws IOException {
		EmbeddedChannel encoder = new EmbeddedChannel(Http2FrameCodecBuilder.forClient()
			.initialSettings(Http2Settings.defaultSettings().initialWindowSize(1 << 29))
			.build(), new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()));
		Http2Headers headers = new DefaultHttp2Headers().method("GET")
			.scheme("http")
			.authority("localhost")
			.path(path)
			.add("authorization", authorization);
		new Http2StreamChannelBootstrap(encoder).open()
			.syncUninterruptibly()
			.getNow()
			.writeAndFlush(new DefaultHttp2HeadersFrame(headers, true))
			.syncUninterruptibly();
		byte[] request = ByteBufUtil
			.getBytes(Unpooled.wrappedBuffer(encoder.outboundMessages().toArray(new ByteBuf[0])));
		encoder.finishAndReleaseAll();
		return new SocketClient(port, request);
	}

	/**
	 * Returns all that has arrived, once it includes a text or the response has ended.
	 */
	String until(String text) throws IOException {
		byte[] buffer = new byte[1 << 16];
		int length = 0;
		while (length >= 0 && this.received.indexOf(text, this.received.length() - 2 * buffer.length) < 0) {
			length = this.socket.getInputStream().read(buffer);
			this.received.append(new String(buffer, 0, Math.max(length, 0), StandardCharsets.UTF_8));
		}
		return this.received.toString();
	}

	String untilEnd() throws IOException {
		return until("\0");
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

}
