package io.omnipaxos.storage.internal.file;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.Damage;
import io.omnipaxos.storage.internal.format.NodeData.KnownPeer;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.support.internal.format.FormatLevels;

/**
 * Content of the file {@code node} in a directory: the owner, its logs, and the storages
 * of its peers. Immutable.
 *
 * @param identity owner of the logs
 * @param logs number of each log by name
 * @param peers identity of each peer's storage, by configuration and pid
 * @param known logs that the cluster has had. They are at the end of the file, where
 * earlier releases neither write nor read them
 */
record NodeRecord(NodeIdentity identity, Map<String, Integer> logs, Map<String, String> peers,
		Map<String, Integer> known) {

	private static final long MAGIC = 0x4F4D4E4950584E44L;

	private static final int FORMAT = 1;

	/**
	 * The same layout, above the first format level. Also the storage tool of an earlier
	 * release refuses it.
	 */
	private static final int FORMAT_WITH_LEVEL = 2;

	NodeRecord {
		logs = Map.copyOf(logs);
		peers = Map.copyOf(peers);
		known = Map.copyOf(known);
	}

	/** Returns this record with another log, which gets the next free number. */
	NodeRecord withLog(String name) {
		Map<String, Integer> more = new TreeMap<>(this.logs);
		more.put(name, 1 + this.logs.values().stream().mapToInt(Integer::intValue).max().orElse(0));
		return new NodeRecord(this.identity, more, this.peers, this.known);
	}

	NodeRecord withIdentity(NodeIdentity changed) {
		return new NodeRecord(changed, this.logs, this.peers, this.known);
	}

	NodeRecord withKnown(Map<String, Integer> changed) {
		return new NodeRecord(this.identity, this.logs, this.peers, changed);
	}

	/** Returns the key of a peer. */
	static String peer(int configurationId, NodeId pid) {
		return configurationId + "/" + pid.value();
	}

	List<KnownPeer> knownPeers() {
		return this.peers.entrySet().stream().map((peer) -> {
			String[] key = peer.getKey().split("/");
			return new KnownPeer(Integer.parseInt(key[0]), new NodeId(Long.parseLong(key[1])), peer.getValue());
		}).toList();
	}

	NodeRecord withPeer(String peer, String storageId) {
		Map<String, String> more = new TreeMap<>(this.peers);
		more.put(peer, storageId);
		return new NodeRecord(this.identity, this.logs, more, this.known);
	}

	/** Writes the record and replaces the previous one. */
	void writeTo(Path file, DirectoryOwner owner) throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		DataOutputStream out = new DataOutputStream(bytes);
		out.writeLong(MAGIC);
		out.writeInt((this.identity.formatLevel() > FormatLevels.FIRST) ? FORMAT_WITH_LEVEL : FORMAT);
		byte[] whose = this.identity.toBytes();
		out.writeInt(whose.length);
		out.write(whose);
		write(this.logs, out);
		out.writeInt(this.peers.size());
		for (Map.Entry<String, String> peer : new TreeMap<>(this.peers).entrySet()) {
			out.writeUTF(peer.getKey());
			out.writeUTF(peer.getValue());
		}
		if (!this.known.isEmpty()) {
			write(this.known, out);
		}
		out.writeInt(checkOf(bytes.toByteArray(), bytes.size()));
		owner.replace(file, bytes.toByteArray());
	}

	private static void write(Map<String, Integer> logs, DataOutputStream out) throws IOException {
		out.writeInt(logs.size());
		for (Map.Entry<String, Integer> log : new TreeMap<>(logs).entrySet()) {
			out.writeUTF(log.getKey());
			out.writeInt(log.getValue());
		}
	}

	/**
	 * Reads a record.
	 * @throws StorageException if it is damaged, or in a later format
	 */
	static NodeRecord readFrom(Path file) throws IOException {
		byte[] bytes = Files.readAllBytes(file);
		int length = bytes.length - Integer.BYTES;
		if (length < 3 * Integer.BYTES || ByteBuffer.wrap(bytes).getLong() != MAGIC
				|| ByteBuffer.wrap(bytes).getInt(length) != checkOf(bytes, length)) {
			throw Damage.of("The file %s is damaged: its checksum is wrong".formatted(file));
		}
		DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, length));
		in.readLong();
		int format = in.readInt();
		if (format != FORMAT && format != FORMAT_WITH_LEVEL) {
			throw new StorageException(
					("The file %s is in format %s, and this version of the library reads formats up to %s: "
							+ "start the node with the version that wrote it")
						.formatted(file, format, FORMAT_WITH_LEVEL),
					null);
		}
		NodeIdentity identity = NodeIdentity.of(in.readNBytes(in.readInt()));
		Map<String, Integer> logs = readLogs(in);
		Map<String, String> peers = new TreeMap<>();
		for (int left = in.readInt(); left > 0; left--) {
			peers.put(in.readUTF(), in.readUTF());
		}
		return new NodeRecord(identity, logs, peers, (in.available() > 0) ? readLogs(in) : Map.of());
	}

	private static Map<String, Integer> readLogs(DataInputStream in) throws IOException {
		Map<String, Integer> logs = new TreeMap<>();
		for (int left = in.readInt(); left > 0; left--) {
			logs.put(in.readUTF(), in.readInt());
		}
		return logs;
	}

	private static int checkOf(byte[] bytes, int length) {
		return new Crc().begin(MAGIC, 0).add(ByteBuffer.wrap(bytes, 0, length)).value();
	}

}
