package io.omnipaxos.benchmarks.store;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Speaks as much gRPC as etcd needs: HTTP/2 with one small request at a time. */
final class EtcdClient implements Client {

	/** By default, etcd takes no larger transaction. */
	static final int MOST_PUTS = 128;

	private static final int DATA = 0;

	private static final int HEADERS = 1;

	private static final int RESET = 3;

	private static final int SETTINGS = 4;

	private static final int PING = 6;

	private static final int WINDOW_UPDATE = 8;

	/** On settings and pings, this flag is the acknowledgement. */
	private static final int END_STREAM = 1;

	private static final int END_HEADERS = 4;

	/** The indexes of {@code :method POST} and {@code :scheme http} in HPACK. */
	private static final byte[] POST = { (byte) 0x83, (byte) 0x86 };

	private static final int FIRST_DYNAMIC_INDEX = 62;

	private final Socket socket;

	private final DataInputStream in;

	private final DataOutputStream out;

	/** The headers that the server remembers, the latest first. */
	private final List<Header> remembered = new ArrayList<>();

	private int stream = -1;

	EtcdClient(int port) throws IOException {
		this.socket = Client.connect(port);
		this.in = new DataInputStream(new BufferedInputStream(this.socket.getInputStream()));
		this.out = new DataOutputStream(new BufferedOutputStream(this.socket.getOutputStream()));
		this.out.write(bytes("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"));
		frame(SETTINGS, 0, 0, new byte[0]);
		frame(WINDOW_UPDATE, 0, 0, ByteBuffer.allocate(Integer.BYTES).putInt(1 << 30).array());
	}

	@Override
	public boolean put(String key) throws IOException {
		return !call("/etcdserverpb.KV/Put", putRequest(key)).isEmpty();
	}

	/** Writes keys in one transaction. */
	boolean putAll(List<String> keys) throws IOException {
		ByteArrayOutputStream operations = new ByteArrayOutputStream();
		keys.forEach((key) -> operations.writeBytes(field(2, field(2, putRequest(key)))));
		return !call("/etcdserverpb.KV/Txn", operations.toByteArray()).isEmpty();
	}

	@Override
	public boolean get(String key) throws IOException {
		return call("/etcdserverpb.KV/Range", field(1, bytes(key))).contains(key);
	}

	private static byte[] putRequest(String key) {
		ByteArrayOutputStream request = new ByteArrayOutputStream();
		request.writeBytes(field(1, bytes(key)));
		request.writeBytes(field(2, bytes("42")));
		return request.toByteArray();
	}

	/** Encodes a field of Protocol Buffers that has less than 128 bytes. */
	private static byte[] field(int number, byte[] value) {
		return ByteBuffer.allocate(2 + value.length)
			.put((byte) ((number << 3) | 2))
			.put((byte) value.length)
			.put(value)
			.array();
	}

	/** Returns the body of the answer, which is empty if the call has failed. */
	private String call(String path, byte[] message) throws IOException {
		this.stream += 2;
		ByteArrayOutputStream headers = new ByteArrayOutputStream();
		headers.writeBytes(POST);
		List.of(new Header(":path", path), new Header(":authority", "store"),
				new Header("content-type", "application/grpc"), new Header("te", "trailers"))
			.forEach((header) -> encode(header, headers));
		frame(HEADERS, END_HEADERS, this.stream, headers.toByteArray());
		frame(DATA, END_STREAM, this.stream,
				ByteBuffer.allocate(5 + message.length).put((byte) 0).putInt(message.length).put(message).array());
		this.out.flush();
		return answer();
	}

	private void encode(Header header, ByteArrayOutputStream block) {
		int known = this.remembered.indexOf(header);
		if (known >= 0) {
			block.write(0x80 | (FIRST_DYNAMIC_INDEX + known));
			return;
		}
		this.remembered.add(0, header);
		block.write(0x40);
		for (String text : List.of(header.name(), header.value())) {
			block.write(text.length());
			block.writeBytes(bytes(text));
		}
	}

	/** Acknowledgements leave with the next request. */
	private String answer() throws IOException {
		StringBuilder body = new StringBuilder();
		while (true) {
			int lengthAndType = this.in.readInt();
			int type = lengthAndType & 0xff;
			boolean last = (this.in.readByte() & END_STREAM) != 0;
			boolean ours = this.in.readInt() == this.stream;
			byte[] payload = this.in.readNBytes(lengthAndType >>> 8);
			if (type == DATA) {
				body.append(new String(payload, StandardCharsets.ISO_8859_1));
			}
			else if ((type == SETTINGS || type == PING) && !last) {
				frame(type, END_STREAM, 0, (type == PING) ? payload : new byte[0]);
			}
			else if (ours && (type == RESET || (type == HEADERS && last))) {
				return body.toString();
			}
		}
	}

	private void frame(int type, int flags, int id, byte[] payload) throws IOException {
		this.out.writeInt((payload.length << 8) | type);
		this.out.writeByte(flags);
		this.out.writeInt(id);
		this.out.write(payload);
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.US_ASCII);
	}

	@Override
	public void close() throws IOException {
		this.socket.close();
	}

	private record Header(String name, String value) {
	}

}
