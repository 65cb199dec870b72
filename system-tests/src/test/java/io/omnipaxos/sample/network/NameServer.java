package io.omnipaxos.sample.network;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A DNS server with a single name, whose addresses change. Processes that are started
 * with {@link #inside} ask it as they would in a pod of Kubernetes: through the resolver
 * of the system, with search domains.
 * <p>
 * Needs Linux, and root for the port and for the mounts.
 */
public final class NameServer implements AutoCloseable {

	/** Domain of the name. Processes need not write it. */
	public static final String DOMAIN = "default.svc.cluster.local";

	/** Longest answer in a packet; longer ones are fetched over TCP. */
	private static final int PACKET = 512;

	private static final int HEADER = 12;

	private static final int NAME_ERROR = 3;

	private static final int PORT = 53;

	private final String name;

	private final Path directory;

	private final DatagramSocket packets;

	private final ServerSocket streams;

	private volatile Set<InetAddress> addresses = Set.of();

	private volatile Mood mood = Mood.GOOD;

	/**
	 * Starts to answer.
	 * @param name name without its domain
	 * @param host address of the server
	 * @param directory directory for the settings of the processes
	 */
	public NameServer(String name, String host, Path directory) {
		this.name = "%s.%s".formatted(name, DOMAIN);
		this.directory = directory.toAbsolutePath();
		try {
			Files.writeString(this.directory.resolve("resolv.conf"), """
					nameserver %s
					search %s svc.cluster.local cluster.local
					options ndots:5
					""".formatted(host, DOMAIN));
			Files.writeString(this.directory.resolve("nsswitch.conf"), "hosts: files dns\n");
			InetSocketAddress address = new InetSocketAddress(host, PORT);
			this.packets = new DatagramSocket(address);
			this.streams = new ServerSocket(PORT, 0, address.getAddress());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		start(this::answerPackets);
		start(this::answerStreams);
	}

	private static void start(Runnable task) {
		Thread thread = new Thread(task, "name-server");
		thread.setDaemon(true);
		thread.start();
	}

	/** Returns why no such server can run here, or nothing if one can. */
	public static String obstacle() {
		try {
			new DatagramSocket(new InetSocketAddress("127.53.0.1", PORT)).close();
			Command.run("unshare", "--mount", "true");
			return "";
		}
		catch (IllegalStateException | IOException ex) {
			return "Linux and root are needed: " + ex.getMessage();
		}
	}

	/** Returns the prefix of a command whose process asks this server. */
	public List<String> inside() {
		return List.of("unshare", "--mount", "sh", "-c",
				"mount --bind %1$s/resolv.conf /etc/resolv.conf && mount --bind %1$s/nsswitch.conf /etc/nsswitch.conf && exec \"$@\""
					.formatted(this.directory),
				"sh");
	}

	/** Sets the addresses of the name. Without any, there is no such name. */
	public void set(Collection<String> present) {
		this.addresses = Set.copyOf(present.stream().map(NameServer::address).toList());
	}

	private static InetAddress address(String text) {
		try {
			return InetAddress.getByName(text);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** Sets how questions are answered from now on. */
	public void set(Mood next) {
		this.mood = next;
	}

	private void answerPackets() {
		byte[] buffer = new byte[PACKET];
		while (!this.packets.isClosed()) {
			try {
				DatagramPacket question = new DatagramPacket(buffer, buffer.length);
				this.packets.receive(question);
				if (this.mood != Mood.SILENT) {
					byte[] answer = answer(ByteBuffer.wrap(buffer, 0, question.getLength()), PACKET);
					this.packets.send(new DatagramPacket(answer, answer.length, question.getSocketAddress()));
				}
			}
			catch (IOException ex) {
				// Closed, or the process that asked has ended.
			}
		}
	}

	private void answerStreams() {
		while (!this.streams.isClosed()) {
			try (Socket client = this.streams.accept()) {
				DataInputStream input = new DataInputStream(client.getInputStream());
				DataOutputStream output = new DataOutputStream(client.getOutputStream());
				for (int length = input.readUnsignedShort();; length = input.readUnsignedShort()) {
					byte[] answer = answer(ByteBuffer.wrap(input.readNBytes(length)), 1 << Short.SIZE);
					output.writeShort(answer.length);
					output.write(answer);
				}
			}
			catch (IOException ex) {
				// Closed by one side.
			}
		}
	}

	/** The format of RFC 1035, section 4. */
	private byte[] answer(ByteBuffer question, int longest) {
		short id = question.getShort();
		question.position(HEADER);
		StringBuilder asked = new StringBuilder();
		for (int length = question.get(); length > 0; length = question.get()) {
			byte[] label = new byte[length];
			question.get(label);
			asked.append(asked.isEmpty() ? "" : ".").append(new String(label, StandardCharsets.US_ASCII));
		}
		short type = question.getShort();
		question.getShort();
		boolean known = asked.toString().toLowerCase(Locale.ROOT).equals(this.name) && !this.addresses.isEmpty();
		List<InetAddress> found = this.addresses.stream()
			.filter((address) -> known && type == ((address instanceof Inet4Address) ? 1 : 28))
			.toList();
		ByteBuffer answer = ByteBuffer.allocate(1 << Short.SIZE);
		answer.putShort(id).putShort((short) (0x8580 | (known ? 0 : NAME_ERROR)));
		answer.putShort((short) 1).putShort((short) found.size()).putInt(0);
		answer.put(question.duplicate().flip().position(HEADER));
		int end = answer.position();
		for (InetAddress address : found) {
			byte[] bytes = address.getAddress();
			answer.putShort((short) 0xC00C).putShort(type).putShort((short) 1).putInt(30);
			answer.putShort((short) bytes.length).put(bytes);
		}
		if (answer.position() > longest || (this.mood == Mood.TERSE && longest == PACKET)) {
			answer.position(end).putShort(2, (short) 0x8780).putShort(6, (short) 0);
		}
		byte[] bytes = new byte[answer.position()];
		answer.flip().get(bytes);
		return bytes;
	}

	@Override
	public void close() {
		this.packets.close();
		try {
			this.streams.close();
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/** How the server answers. */
	public enum Mood {

		/** Correctly. */
		GOOD,

		/** Not at all. */
		SILENT,

		/** Each answer is too long for a packet. */
		TERSE

	}

}
