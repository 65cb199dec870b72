package io.omnipaxos.autoconfigure.actuate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recognises another process of the user that runs this one. That user could read the
 * cluster's secret, so it need not send it. A loopback address alone proves nothing: a
 * proxy or sidecar on the machine has one, and so has a request that a client makes the
 * application itself send. Linux says who owns the client's socket; on other systems, no
 * client is recognised.
 */
final class LocalUser {

	private static final Logger logger = LoggerFactory.getLogger(LocalUser.class);

	private static final Path SELF = Path.of("/proc/self");

	/** A socket that is being closed has no owner, and is listed as one of root. */
	private static final String ESTABLISHED = "01";

	private static final int HEX = 16;

	private LocalUser() {
	}

	/** Returns whether a connection comes from such a process. */
	static boolean hasConnected(InetSocketAddress client, InetSocketAddress server) {
		if (!isLoopback(client) || !isLoopback(server)) {
			return false;
		}
		try {
			String user = ownUser();
			for (String table : List.of("net/tcp", "net/tcp6")) {
				for (Socket socket : socketsOf(SELF.resolve(table), client, server)) {
					if (socket.user().equals(user) && !isOwn(socket)) {
						return true;
					}
				}
			}
		}
		catch (IOException | UncheckedIOException ex) {
			logger.debug("Can't determine which user has connected from {}", client, ex);
		}
		return false;
	}

	private static boolean isLoopback(InetSocketAddress address) {
		return !address.isUnresolved() && address.getAddress().isLoopbackAddress();
	}

	private static String ownUser() throws IOException {
		return Files.readAllLines(SELF.resolve("status"))
			.stream()
			.filter((line) -> line.startsWith("Uid:"))
			.map((line) -> line.split("\\s+", -1)[2])
			.findFirst()
			.orElseThrow(() -> new IOException("The status of this process names no user"));
	}

	private static List<Socket> socketsOf(Path table, InetSocketAddress from, InetSocketAddress to) throws IOException {
		if (Files.notExists(table)) {
			return List.of();
		}
		try (Stream<String> lines = Files.lines(table)) {
			return lines.skip(1)
				.map((line) -> line.strip().split("\\s+", -1))
				.filter((row) -> row[3].equals(ESTABLISHED) && address(row[1]).equals(from)
						&& address(row[2]).equals(to))
				.map((row) -> new Socket(row[7], row[9]))
				.toList();
		}
	}

	/** Reads words of 32 bits in the order of this machine, a colon, and the port. */
	private static InetSocketAddress address(String text) {
		int colon = text.indexOf(':');
		ByteBuffer bytes = ByteBuffer.allocate(colon / 2).order(ByteOrder.nativeOrder());
		for (int start = 0; start < colon; start += 2 * Integer.BYTES) {
			bytes.putInt(Integer.parseUnsignedInt(text, start, start + 2 * Integer.BYTES, HEX));
		}
		try {
			return new InetSocketAddress(InetAddress.getByAddress(bytes.array()),
					Integer.parseInt(text.substring(colon + 1), HEX));
		}
		catch (UnknownHostException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean isOwn(Socket socket) throws IOException {
		String target = "socket:[%s]".formatted(socket.inode());
		try (Stream<Path> descriptors = Files.list(SELF.resolve("fd"))) {
			return descriptors.anyMatch((descriptor) -> leadsTo(descriptor, target));
		}
	}

	private static boolean leadsTo(Path descriptor, String target) {
		try {
			return Files.readSymbolicLink(descriptor).toString().equals(target);
		}
		catch (IOException ex) {
			logger.trace("{} was closed meanwhile", descriptor, ex);
			return false;
		}
	}

	private record Socket(String user, String inode) {

	}

}
