package io.omnipaxos.benchmarks.sample;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;

/**
 * A client of the sample, or of the {@link SqlStore}. It shares the processors with the
 * nodes, so it avoids the JDK's asynchronous client, which costs more than they do.
 */
final class HttpStoreClient implements StoreClient {

	private static final Pattern END_OF_EVENT = Pattern.compile("id: ?(\\S+)\n\n");

	private final AtomicReference<String> lastId;

	private final URI key;

	private final URL read;

	private final Selector streams = Selector.open();

	private final ByteBuffer buffer = ByteBuffer.allocateDirect(1 << 16);

	private volatile boolean closed;

	/** Only this stream is searched for IDs, which would cost too much for all. */
	private volatile @Nullable SelectionKey first;

	/**
	 * Creates a client.
	 * @param route the path below which it reads
	 * @param lastId the latest event that any client of the cluster has received
	 */
	HttpStoreClient(String url, String route, AtomicReference<String> lastId) throws IOException {
		this.lastId = lastId;
		this.key = URI.create(url + "/kv/answer");
		this.read = URI.create(url + route + "/answer").toURL();
		DaemonThread.of(this::receive, "streams").start();
	}

	@Override
	public void write() throws IOException {
		HttpURLConnection request = (HttpURLConnection) this.key.toURL().openConnection();
		request.setRequestMethod("PUT");
		request.setRequestProperty("Content-Type", "application/json");
		request.setRequestProperty("Accept", "application/json");
		request.setDoOutput(true);
		request.getOutputStream().write("42".getBytes(StandardCharsets.US_ASCII));
		consume(request.getInputStream());
	}

	@Override
	public void read() throws IOException {
		consume(this.read.openStream());
	}

	private static void consume(InputStream answer) throws IOException {
		try (answer) {
			answer.readAllBytes();
		}
	}

	@Override
	public void watch(Runnable changed) throws IOException {
		SocketChannel stream = SocketChannel.open(new InetSocketAddress(this.key.getHost(), this.key.getPort()));
		stream.write(StandardCharsets.US_ASCII
			.encode("GET /changes HTTP/1.1\r\nHost: store\r\nLast-Event-ID: %s\r\n\r\n".formatted(this.lastId.get())));
		SelectionKey added = stream.configureBlocking(false).register(this.streams, SelectionKey.OP_READ, changed);
		this.first = Objects.requireNonNullElse(this.first, added);
		this.streams.wakeup();
	}

	private void receive() {
		try (this.streams) {
			while (!this.closed) {
				this.streams.select(this::receive);
			}
			for (SelectionKey stream : this.streams.keys()) {
				stream.channel().close();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private void receive(SelectionKey stream) {
		try {
			int length = ((SocketChannel) stream.channel()).read(this.buffer.clear());
			if (length < 0) {
				stream.channel().close();
			}
			this.buffer.flip();
			// A read may end within an event, but each event has this byte once.
			for (int i = 0; i < this.buffer.limit(); i++) {
				if (this.buffer.get(i) == '}') {
					((Runnable) stream.attachment()).run();
				}
			}
			if (stream.equals(this.first)) {
				END_OF_EVENT.matcher(StandardCharsets.US_ASCII.decode(this.buffer))
					.results()
					.forEach((event) -> this.lastId.set(event.group(1)));
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.streams.wakeup();
	}

}
