package io.omnipaxos.node.internal.log;

import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Objects;

import io.omnipaxos.core.SnapshotFolder;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.node.EntryCodec;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.Snapshotter;
import org.jspecify.annotations.Nullable;

/**
 * Runs an application's snapshotter on bytes.
 *
 * @param <T> type of the entries
 * @param <S> type of the snapshot
 */
public final class TypedSnapshotFolder<T, S> implements SnapshotFolder {

	/**
	 * Number of entries in the first snapshot, which tests whether it can be written: a
	 * codec may check the first one more thoroughly, which takes several times its size
	 * in memory.
	 */
	private static final int TRIED_ENTRIES = 100;

	private final EntryCodec<T> entryCodec;

	private final EntryType.SnapshotType<T, S> snapshots;

	private volatile boolean tried;

	private volatile @Nullable Remembered<S> last;

	TypedSnapshotFolder(EntryCodec<T> entryCodec, EntryType.SnapshotType<T, S> snapshots) {
		this.entryCodec = entryCodec;
		this.snapshots = snapshots;
	}

	public static <T> @Nullable TypedSnapshotFolder<T, ?> of(EntryType<T> type) {
		EntryType.SnapshotType<T, ?> snapshots = type.snapshots();
		return (snapshots != null) ? new TypedSnapshotFolder<>(type.codec(), snapshots) : null;
	}

	@Override
	public Fold begin(@Nullable Payload base) {
		if (base != null && Retention.isExpiry(base)) {
			throw new IllegalStateException("Entries of the log have expired, so a snapshot would lack them. Remove its"
					+ " snapshotter, or give the log a new name");
		}
		return new TypedFold((base != null) ? this.snapshots.codec().decode(base.array()) : null);
	}

	/** Removes the snapshot while it is in use, because a snapshotter may modify it. */
	@Override
	public @Nullable Fold resume(SnapshotId former) {
		Remembered<S> known = this.last;
		this.last = null;
		S snapshot = (known != null && known.id().equals(former)) ? known.snapshot().get() : null;
		return (snapshot != null) ? new TypedFold(snapshot) : null;
	}

	/**
	 * The last snapshot. Reading it again for the next one would take as much time and
	 * memory as all the rest.
	 *
	 * @param id id of the snapshot
	 * @param snapshot the snapshot, as long as the heap has room for it
	 * @param <S> type of the snapshot
	 */
	private record Remembered<S>(SnapshotId id, SoftReference<S> snapshot) {
	}

	private final class TypedFold implements Fold {

		private @Nullable S snapshot;

		TypedFold(@Nullable S base) {
			this.snapshot = base;
		}

		@Override
		public void add(List<Payload> entries) {
			if (!TypedSnapshotFolder.this.tried) {
				encode(create(entries.subList(0, Math.min(entries.size(), TRIED_ENTRIES))));
				TypedSnapshotFolder.this.tried = true;
			}
			this.snapshot = plus(create(entries));
		}

		@Override
		public Payload finish() {
			return encode(whole());
		}

		@Override
		public Payload finish(SnapshotId id) {
			S whole = whole();
			Payload bytes = encode(whole);
			TypedSnapshotFolder.this.last = new Remembered<>(id, new SoftReference<>(whole));
			return bytes;
		}

		private S whole() {
			return (this.snapshot != null) ? this.snapshot : create(List.of());
		}

		private Payload encode(S whole) {
			return Payload.of(TypedSnapshotFolder.this.snapshots.codec().encode(whole));
		}

		private S create(List<Payload> entries) {
			EntryCodec<T> codec = TypedSnapshotFolder.this.entryCodec;
			List<T> decoded = entries.stream().map((entry) -> codec.decode(entry.array())).toList();
			synchronized (snapshotter()) {
				return made(snapshotter().create(decoded));
			}
		}

		private S plus(S delta) {
			S base = this.snapshot;
			synchronized (snapshotter()) {
				return (base != null) ? made(snapshotter().merge(base, delta)) : delta;
			}
		}

		/** The entries are removed once the snapshot contains them. */
		private S made(S result) {
			return Objects.requireNonNull(result, "The snapshotter has returned null instead of a snapshot");
		}

		private Snapshotter<T, S> snapshotter() {
			return TypedSnapshotFolder.this.snapshots.snapshotter();
		}

	}

}
