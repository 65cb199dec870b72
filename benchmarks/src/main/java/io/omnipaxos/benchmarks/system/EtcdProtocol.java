package io.omnipaxos.benchmarks.system;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;

/**
 * The calls of etcd for one key, with requests in the binary format of Protocol Buffers.
 */
public final class EtcdProtocol {

	public static final MethodDescriptor<byte[], byte[]> PUT = method("KV/Put", MethodType.UNARY);

	public static final MethodDescriptor<byte[], byte[]> RANGE = method("KV/Range", MethodType.UNARY);

	public static final MethodDescriptor<byte[], byte[]> WATCH = method("Watch/Watch", MethodType.BIDI_STREAMING);

	private static final byte[] KEY = { 'k' };

	/** The number of that field in a {@code WatchResponse}. */
	private static final int EVENTS = 11;

	private EtcdProtocol() {
	}

	private static MethodDescriptor<byte[], byte[]> method(String name, MethodType type) {
		return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
			.setType(type)
			.setFullMethodName("etcdserverpb." + name)
			.build();
	}

	public static byte[] put(byte[] value) {
		return message(KEY, value);
	}

	/** A {@code RangeRequest} with only a key is linearizable. */
	public static byte[] range() {
		return message(KEY);
	}

	public static byte[] watch() {
		return message(message(KEY));
	}

	/**
	 * Counts the events of a {@code WatchResponse}, which has no field of a fixed size.
	 */
	public static int eventsIn(byte[] response) {
		ByteBuffer fields = ByteBuffer.wrap(response);
		int events = 0;
		while (fields.hasRemaining()) {
			long tag = varint(fields);
			long value = varint(fields);
			if ((tag & 7) == 2) {
				fields.position(fields.position() + (int) value);
			}
			events += (tag >> 3 == EVENTS) ? 1 : 0;
		}
		return events;
	}

	private static long varint(ByteBuffer bytes) {
		byte first = bytes.get();
		return (first >= 0) ? first : (first & 0x7f) | (varint(bytes) << 7);
	}

	/** Numbers the fields from 1. */
	private static byte[] message(byte[]... fields) {
		ByteArrayOutputStream message = new ByteArrayOutputStream(fields[fields.length - 1].length + 16);
		for (int i = 0; i < fields.length; i++) {
			message.write(((i + 1) << 3) | 2);
			int length = fields[i].length;
			while (length >= 0x80) {
				message.write((length & 0x7f) | 0x80);
				length >>>= 7;
			}
			message.write(length);
			message.writeBytes(fields[i]);
		}
		return message.toByteArray();
	}

	/** Passes on messages that are already encoded. */
	private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {

		@Override
		public InputStream stream(byte[] value) {
			return new ByteArrayInputStream(value);
		}

		@Override
		public byte[] parse(InputStream stream) {
			try {
				return stream.readAllBytes();
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

	}

}
