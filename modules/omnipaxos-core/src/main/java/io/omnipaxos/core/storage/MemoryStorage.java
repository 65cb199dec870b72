package io.omnipaxos.core.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a log in memory, for tests and experiments. Its contents are lost when the
 * process ends. <b>A node that loses its storage and votes again can make the whole
 * cluster lose decided entries.</b>
 * <p>
 * Any thread may read, without a lock. All other methods are for one thread.
 */
public final class MemoryStorage implements Storage {

	/**
	 * Entries outside of the heap count with this fraction of their size, so that a log
	 * whose snapshots fail does not fill the disk.
	 */
	private static final int OVERFLOW_DISCOUNT = 16;

	/** A small snapshot is not worth a file. */
	private static final int SNAPSHOT_IN_HEAP = 256 << 10;

	private static final SnapshotData NO_SNAPSHOT = SnapshotData.of(Payload.EMPTY);

	private static final Overflow NO_OVERFLOW = (bytes) -> null;

	private final MemoryBudget budget;

	private final Runnable onClose;

	/** State after the last completed write. */
	private volatile Contents contents;

	/** Used by the writing thread only. */
	private Staging staging = Staging.NOTHING;

	private Supplier<Overflow> places = () -> NO_OVERFLOW;

	private Overflow forEntries = NO_OVERFLOW;

	private long keptBytes = Long.MAX_VALUE;

	/** Size of the entries in the heap above which the oldest are moved out. */
	private long moveAbove = Long.MAX_VALUE;

	/** Creates an empty storage. */
	public MemoryStorage() {
		this(0);
	}

	/**
	 * Creates an empty storage for a node whose previous storage is lost.
	 * @param lastSession session after which the node continues, so that its proposals do
	 * not repeat ids; zero for a new node
	 */
	public MemoryStorage(long lastSession) {
		this(lastSession, new MemoryBudget(Long.MAX_VALUE), () -> {
		});
	}

	MemoryStorage(long lastSession, MemoryBudget budget, Runnable onClose) {
		this.contents = new Contents(StoredState.EMPTY.withSession(lastSession), EntryBlocks.NONE,
				EntryArray.emptyAt(0), NO_SNAPSHOT);
		this.budget = budget;
		this.onClose = onClose;
	}

	/** Returns whether anything was ever written. */
	boolean isUsed() {
		return this.contents.state().acceptedIndex() > 0;
	}

	@Override
	public void overflowTo(Supplier<Overflow> places, long keptBytes) {
		this.places = places;
		this.forEntries = places.get();
		this.keptBytes = keptBytes;
		this.moveAbove = keptBytes;
	}

	@Override
	public StoredState load() {
		return this.contents.state();
	}

	@Override
	public void write(List<StorageOp> ops) {
		Contents before = this.contents;
		StateDraft draft = new StateDraft(before.state(), this.staging.described());
		EntryArray entries = before.entries();
		SnapshotData snapshot = before.snapshot();
		List<SnapshotData> unneeded = new ArrayList<>();
		Staging staging = this.staging;
		for (StorageOp op : ops) {
			if (!draft.apply(op)) {
				continue;
			}
			switch (op) {
				case StorageOp.Append append -> entries = entries.append(append.from(), append.entries());
				case StorageOp.Trim trim -> {
					entries = entries.dropBefore(Math.max(trim.index(), before.older().end()));
					unneeded.add(snapshot);
					snapshot = NO_SNAPSHOT;
				}
				case StorageOp.StageSnapshot stage -> staging = staging.with(stage, this.places, unneeded);
				case StorageOp.InstallSnapshot install -> {
					entries = entries.dropBefore(Math.max(install.id().index(), before.older().end()));
					unneeded.add(snapshot);
					snapshot = SnapshotData.of(staging.pieces());
					staging = Staging.NOTHING;
				}
				case StorageOp.StartSession _, StorageOp.SetPromise _, StorageOp.SetAcceptedRound _,
						StorageOp.SetDecided _ -> {
					// These only change the state, which the draft has.
				}
			}
		}
		if (draft.staged() == null && staging.id() != null) {
			unneeded.addAll(staging.pieces());
			staging = Staging.NOTHING;
		}
		this.staging = staging;
		publish(new Contents(draft.state(), before.older(), entries, snapshot), unneeded);
	}

	/** Shows new contents to the readers, and only then releases what they replace. */
	private void publish(Contents written, List<SnapshotData> unneeded) {
		Contents next = written;
		long compacted = next.state().compactedIndex();
		if (compacted > this.contents.state().compactedIndex()) {
			next = next.with(next.older().from(compacted, unneeded::add), next.entries());
			this.moveAbove = this.keptBytes;
		}
		next = moveOut(next);
		this.budget.add(next.cost() - this.contents.cost());
		this.contents = next;
		unneeded.forEach(SnapshotData::release);
	}

	/** Moves the oldest entries out of the heap. Decided ones are never replaced. */
	private Contents moveOut(Contents all) {
		Contents rest = all;
		long from = Math.max(all.state().compactedIndex(), all.older().end());
		while (rest.entries().bytes() > this.moveAbove && from < all.state().decidedIndex()) {
			List<Entry> oldest = rest.entries().slice(from, all.state().decidedIndex(), EntryBlocks.BLOCK_BYTES);
			EntryBlocks older = rest.older().with(from, oldest, this.forEntries);
			if (older == null) {
				this.moveAbove = rest.entries().bytes() + this.keptBytes;
				return rest;
			}
			from = older.end();
			rest = rest.with(older, rest.entries().dropBefore(from));
		}
		return rest;
	}

	@Override
	public boolean hasRoom() {
		return this.budget.hasRoom();
	}

	@Override
	public boolean readsAtOnce() {
		return true;
	}

	@Override
	public List<Entry> entries(long from, long to, long maxBytes) {
		while (true) {
			Contents now = this.contents;
			try {
				return now.slice(from, to, maxBytes);
			}
			catch (StorageUnavailableException ex) {
				throwUnlessCompacted(now, ex);
			}
		}
	}

	/** A compaction releases bytes that another thread may be reading. */
	private void throwUnlessCompacted(Contents read, StorageUnavailableException failure) {
		if (this.contents.state().compactedIndex() == read.state().compactedIndex()) {
			throw failure;
		}
	}

	@Override
	public Payload snapshot(SnapshotId id, long offset, int maxBytes) {
		Contents now = this.contents;
		StoredSnapshot stored = now.state().snapshot();
		if (stored == null || !stored.id().equals(id) || offset >= stored.size()) {
			return Payload.EMPTY;
		}
		try {
			return now.snapshot().read(offset, (int) Math.min(stored.size() - offset, maxBytes));
		}
		catch (StorageUnavailableException ex) {
			throwUnlessCompacted(now, ex);
			return Payload.EMPTY;
		}
	}

	/**
	 * Only allows the storage to be opened again. The contents remain as long as this
	 * object does.
	 */
	@Override
	public void close() {
		this.onClose.run();
	}

	/** State that readers see. */
	private record Contents(StoredState state, EntryBlocks older, EntryArray entries, SnapshotData snapshot) {

		Contents with(EntryBlocks otherOlder, EntryArray otherEntries) {
			return new Contents(this.state, otherOlder, otherEntries, this.snapshot);
		}

		/** Returns the bytes that count in the budget. */
		long cost() {
			return this.entries.bytes() + this.older.bytes() / OVERFLOW_DISCOUNT;
		}

		List<Entry> slice(long from, long to, long maxBytes) {
			if (from >= this.older.end() || from < this.state.compactedIndex()) {
				return this.entries.slice(from, to, maxBytes);
			}
			List<Entry> found = new ArrayList<>();
			long end = Math.min(to, this.state.acceptedIndex());
			long left = maxBytes;
			for (long next = from; next < end; next = from + found.size()) {
				for (Entry entry : (next < this.older.end()) ? this.older.read(next)
						: this.entries.slice(next, end, left)) {
					left -= entry.size();
					if (from + found.size() == end || (left < 0 && !found.isEmpty())) {
						return found;
					}
					found.add(entry);
				}
			}
			return found;
		}

	}

	/** Received pieces of a snapshot that is not installed yet. */
	private record Staging(@Nullable SnapshotId id, List<SnapshotData> pieces, long size, Overflow place) {

		static final Staging NOTHING = new Staging(null, List.of(), 0, NO_OVERFLOW);

		@Nullable StoredSnapshot described() {
			return (this.id != null) ? new StoredSnapshot(this.id, this.size) : null;
		}

		Staging with(StorageOp.StageSnapshot piece, Supplier<Overflow> places, List<SnapshotData> unneeded) {
			boolean continues = piece.offset() > 0;
			List<SnapshotData> all = new ArrayList<>();
			(continues ? all : unneeded).addAll(this.pieces);
			Overflow target = continues ? this.place : places.get();
			SnapshotData moved = (piece.offset() >= SNAPSHOT_IN_HEAP) ? target.put(piece.data()) : null;
			all.add((moved != null) ? moved : SnapshotData.of(piece.data()));
			return new Staging(piece.id(), all, piece.offset() + piece.data().size(), target);
		}

	}

}
