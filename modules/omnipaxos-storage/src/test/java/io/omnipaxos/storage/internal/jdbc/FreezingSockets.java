package io.omnipaxos.storage.internal.jdbc;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import javax.net.SocketFactory;

/**
 * Sockets that stop reading, as those of a frozen process. For PostgreSQL's driver, which
 * creates this factory by its name, and connects the sockets itself.
 */
public final class FreezingSockets extends SocketFactory {

	private static volatile CompletableFuture<Void> thawed = CompletableFuture.completedFuture(null);

	/** Begins work in another thread, which gets no answer until a check has ended. */
	static <T> CompletableFuture<T> whileFrozen(Supplier<T> work, Runnable check) {
		thawed = new CompletableFuture<>();
		try {
			CompletableFuture<T> result = CompletableFuture.supplyAsync(work, (task) -> new Thread(task).start());
			check.run();
			return result;
		}
		finally {
			thawed.complete(null);
		}
	}

	@Override
	public Socket createSocket() {
		return new Socket() {

			@Override
			public InputStream getInputStream() throws IOException {
				return new FilterInputStream(super.getInputStream()) {

					@Override
					public int read(byte[] bytes, int offset, int length) throws IOException {
						thawed.join();
						return super.read(bytes, offset, length);
					}

				};
			}

		};
	}

	@Override
	public Socket createSocket(String host, int port) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(String host, int port, InetAddress localHost, int localPort) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress host, int port) {
		throw new UnsupportedOperationException();
	}

	@Override
	public Socket createSocket(InetAddress host, int port, InetAddress localHost, int localPort) {
		throw new UnsupportedOperationException();
	}

}
