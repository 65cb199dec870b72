package io.omnipaxos.storage.internal.format;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.core.storage.StoredState;
import org.jspecify.annotations.Nullable;

/**
 * The state of a log without its entries and its snapshot. It is small, and written with
 * every write.
 *
 * @param state state of the protocol
 * @param snapshotNumber number of the installed snapshot; a staged one has the next
 * number
 */
public record LogHeader(StoredState state, long snapshotNumber) {

	/** Header of a new log. */
	public static final LogHeader NEW = new LogHeader(StoredState.EMPTY, 0);

	/**
	 * Releases that do not know the data at the end ignore them, so that a node can be
	 * downgraded. Everything before them never changes without a new version number.
	 * {@link JournaledHeader} has taken version 4.
	 */
	private static final int VERSION = 3;

	/**
	 * Returns the header in binary format.
	 * @param logId number of the log, with which all its other data are stored
	 * @param name name of the log
	 */
	public byte[] toBytes(int logId, String name) {
		ByteWriter out = new ByteWriter(200);
		out.writeByte(VERSION);
		out.writeLong(logId);
		out.writePayload(Payload.ofText(name));
		out.writeLong(this.snapshotNumber);
		out.writeLong(this.state.session());
		BallotFormat.write(out, this.state.promise());
		BallotFormat.write(out, this.state.acceptedRound());
		out.writeLong(this.state.acceptedIndex());
		out.writeLong(this.state.decidedIndex());
		writeSessions(out, this.state.decidedSessions());
		out.writeLong(this.state.compactedIndex());
		writeSessions(out, this.state.compactedSessions());
		writeSnapshot(out, this.state.snapshot());
		writeConfiguration(out, this.state.configuration());
		LineageFormat.write(out, this.state.lineage());
		return out.finish(0);
	}

	/**
	 * Reads a header.
	 * @param logId expected number of the log
	 * @param name expected name of the log
	 * @param bytes result of {@link #toBytes}
	 * @return header
	 * @throws StorageException if it is damaged, belongs to another log, or has another
	 * format
	 */
	public static LogHeader of(int logId, String name, byte[] bytes) {
		ByteReader in = new ByteReader(bytes, 0, "state");
		int version = in.readByte();
		if (version != VERSION) {
			throw new StorageException(("The log is stored in format %s, and this version of the library reads format "
					+ "%s: start the node with the version that wrote it")
				.formatted(version, VERSION), null);
		}
		checkLog(in, logId, name);
		long snapshotNumber = in.readLong();
		return new LogHeader(
				new StoredState(in.readLong(), BallotFormat.read(in), BallotFormat.read(in), in.readLong(),
						in.readLong(), readSessions(in), in.readLong(), readSessions(in), readSnapshot(in),
						readConfiguration(in), in.isAtEnd() ? Lineage.UNKNOWN : LineageFormat.read(in)),
				snapshotNumber);
	}

	private static void checkLog(ByteReader in, int logId, String name) {
		long writtenId = in.readLong();
		String writtenName = in.readPayload().asText();
		if (writtenId != logId || !writtenName.equals(name)) {
			throw new StorageException("Found the state of log %s, number %s, instead of that of log %s, number %s"
				.formatted(writtenName, writtenId, name, logId), null);
		}
	}

	private static void writeSessions(ByteWriter out, SessionTable sessions) {
		out.writeLong(sessions.last().size());
		sessions.last().forEach((id) -> EntryFormat.writeId(out, id));
	}

	private static SessionTable readSessions(ByteReader in) {
		int count = in.readInt();
		List<ProposalId> last = new ArrayList<>();
		for (int i = 0; i < count; i++) {
			last.add(EntryFormat.readId(in));
		}
		return SessionTable.of(last);
	}

	private static void writeSnapshot(ByteWriter out, @Nullable StoredSnapshot snapshot) {
		out.writeByte((snapshot != null) ? 1 : 0);
		if (snapshot != null) {
			out.writeLong(snapshot.id().base());
			out.writeLong(snapshot.id().index());
			out.writeLong(snapshot.size());
		}
	}

	private static @Nullable StoredSnapshot readSnapshot(ByteReader in) {
		return (in.readByte() == 1) ? new StoredSnapshot(new SnapshotId(in.readLong(), in.readLong()), in.readLong())
				: null;
	}

	private static void writeConfiguration(ByteWriter out, @Nullable ClusterConfig configuration) {
		out.writeByte((configuration != null) ? 1 : 0);
		if (configuration != null) {
			ConfigFormat.write(out, configuration);
		}
	}

	private static @Nullable ClusterConfig readConfiguration(ByteReader in) {
		return (in.readByte() == 1) ? ConfigFormat.read(in) : null;
	}

}
