package io.omnipaxos.storage.tool;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredSnapshot;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.support.internal.copy.Ancestry;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import org.jspecify.annotations.Nullable;

/**
 * Fills an empty storage with logs, so that its node is the only voter of a cluster,
 * which others can join. No node starts from it before it is {@linkplain #activate
 * activated}.
 * <p>
 * The members of the source mean nothing here. So each of its stop-signs names this node
 * instead, and each log ends with one. Their configuration is later than any that the
 * settings of the application may still name, which makes the log prevail.
 */
final class FirstNode implements LogSink, AutoCloseable {

	private final NodeData data;

	private final NodeIdentity identity;

	private final Membership members;

	private @Nullable Log log;

	/**
	 * Claims a storage.
	 * @param identity the node, with a new storage ID
	 * @param configurationId last configuration of the source
	 * @throws StorageException if it is not empty
	 */
	FirstNode(Place place, NodeIdentity identity, int configurationId) {
		this.data = place.claim(identity);
		this.identity = identity;
		boolean inMemory = identity.storageId().startsWith(StorageFactory.IN_MEMORY_ID_PREFIX);
		this.members = new Membership(ClusterConfig.of(configurationId + 1, identity.node().value()),
				inMemory ? Map.of() : Map.of(identity.node(), identity.storageId()), Map.of(), true);
	}

	@Override
	public void begin(LogStart start) {
		this.log = new Log(this.data.storage().open(start.name()), start);
	}

	@Override
	public void snapshot(Payload piece) {
		Objects.requireNonNull(this.log).stage(piece);
	}

	@Override
	public void entries(List<Entry> entries) {
		Objects.requireNonNull(this.log).append(entries);
	}

	@Override
	public void end() {
		Objects.requireNonNull(this.log).decide();
		closeLog();
	}

	/** Lets the node start. */
	void activate() {
		this.data.identify(this.identity);
	}

	/** Returns what to do after a storage was activated. */
	static String starting(Place place, NodeIdentity identity) {
		return "Start node %s of cluster %s from %s. Other nodes need empty storages".formatted(identity.node(),
				identity.cluster(), place);
	}

	private void closeLog() {
		if (this.log != null) {
			this.log.storage.close();
			this.log = null;
		}
	}

	@Override
	public void close() {
		closeLog();
		this.data.close();
	}

	/** The log that is being written. */
	private final class Log {

		private final Storage storage;

		private final LogStart start;

		private long staged;

		private long next;

		private SessionTable sessions;

		private Lineage lineage;

		private boolean endsWithStopSign;

		Log(Storage storage, LogStart start) {
			this.storage = storage;
			this.start = start;
			this.next = start.index();
			this.sessions = start.sessions();
			this.lineage = Lineage.UNKNOWN.withLog(start.identity());
			storage.load();
			StoredSnapshot snapshot = start.snapshot();
			if (snapshot == null && start.index() > 0) {
				storage.write(LogCopy.trimmedUpTo(start.index(), start.sessions(), this.lineage));
			}
			else if (snapshot != null && snapshot.size() == 0) {
				stage(Payload.EMPTY);
			}
		}

		void stage(Payload piece) {
			StoredSnapshot snapshot = Objects.requireNonNull(this.start.snapshot());
			this.storage.write(List.of(new StorageOp.StageSnapshot(snapshot.id(), this.staged, piece)));
			this.staged += piece.size();
			if (this.staged == snapshot.size()) {
				this.storage.write(List.of(new StorageOp.InstallSnapshot(snapshot.id(), this.start.sessions())));
			}
		}

		void append(List<Entry> entries) {
			if (this.next == 0) {
				this.lineage = this.lineage.withLog(Lineage.identityOf(entries.get(0)));
			}
			List<Entry> own = new ArrayList<>(entries.size());
			for (Entry entry : entries) {
				own.add((entry instanceof Entry.StopSign) ? stopSign(entry, this.next + own.size()) : entry);
			}
			this.storage.write(List.of(new StorageOp.Append(this.next, own)));
			this.next += own.size();
			this.endsWithStopSign = own.get(own.size() - 1) instanceof Entry.StopSign;
			this.sessions = this.sessions.with(SessionTable.of(own.stream().map(Entry::id).toList()));
		}

		private Entry stopSign(Entry original, long index) {
			Entry.StopSign sign = new Entry.StopSign(original.id(), FirstNode.this.members,
					Ancestry.in(original).metadata());
			ClusterConfig first = ClusterConfig.of(1, FirstNode.this.identity.node().value());
			this.lineage = this.lineage.with(sign, index, first, Ballot.NONE);
			return sign;
		}

		void decide() {
			long latest = this.sessions.last().stream().mapToLong(ProposalId::session).max().orElse(0);
			long session = Math.max(latest + 1, Instant.now().toEpochMilli());
			if (!this.endsWithStopSign) {
				append(List.of(new Entry.StopSign(new ProposalId(FirstNode.this.identity.node(), session, 1),
						FirstNode.this.members, Payload.EMPTY)));
			}
			this.storage.write(List.of(new StorageOp.StartSession(session, FirstNode.this.members.configuration()),
					new StorageOp.SetDecided(this.next, this.sessions, this.lineage)));
		}

	}

}
