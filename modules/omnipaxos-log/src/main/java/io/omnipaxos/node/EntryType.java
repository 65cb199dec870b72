package io.omnipaxos.node;

import java.util.Locale;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

/**
 * A type of log: its name, the codec of its entries, and its snapshots.
 *
 * @param name name of the log, the same on every node: 1 to 64 of the characters
 * {@code A-Z a-z 0-9 . _ -}
 * @param codec codec of the entries
 * @param snapshots type of the snapshots, or {@code null} if there are none
 * @param <T> type of the entries
 */
public record EntryType<T>(String name, EntryCodec<T> codec, @Nullable SnapshotType<T, ?> snapshots) {

	public EntryType {
		Objects.requireNonNull(codec);
		if (!name.matches("[A-Za-z0-9._-]{1,64}")) {
			throw new IllegalArgumentException(
					("Not the name of a log: '%s'. It must be 1 to 64 letters (A-Z and a-z), digits, dots, underscores"
							+ " and hyphens")
						.formatted(name));
		}
	}

	/**
	 * Returns the type of a log with entries of a class. They are written as JSON, there
	 * are no snapshots, and the log is named after the class: {@code keyValue} for a
	 * {@code KeyValue}.
	 */
	public static <T> EntryType<T> of(Class<T> type) {
		String name = type.getSimpleName();
		return new EntryType<>(name.substring(0, 1).toLowerCase(Locale.ROOT) + name.substring(1),
				JacksonEntryCodec.of(type), null);
	}

	/** Returns the type of a log whose entries are bytes, which are stored unchanged. */
	public static EntryType<byte[]> ofBytes(String name) {
		return new EntryType<>(name, EntryCodec.ofBytes(), null);
	}

	/** Returns this type with another name. */
	public EntryType<T> named(String other) {
		return new EntryType<>(other, this.codec, this.snapshots);
	}

	/** Returns this type with another codec. */
	public EntryType<T> codec(EntryCodec<T> other) {
		return new EntryType<>(this.name, other, this.snapshots);
	}

	/** Returns this type with snapshots that are written as JSON. */
	public <S> EntryType<T> snapshots(Snapshotter<T, S> snapshotter, Class<S> type) {
		return snapshots(snapshotter, JacksonEntryCodec.of(type));
	}

	/** Returns this type with snapshots. */
	public <S> EntryType<T> snapshots(Snapshotter<T, S> snapshotter, EntryCodec<S> snapshotCodec) {
		return new EntryType<>(this.name, this.codec, new SnapshotType<>(snapshotter, snapshotCodec));
	}

	/**
	 * The type of a log's snapshots.
	 *
	 * @param snapshotter combines entries
	 * @param codec codec of the snapshots
	 * @param <T> type of the entries
	 * @param <S> type of the snapshot
	 */
	public record SnapshotType<T, S>(Snapshotter<T, S> snapshotter, EntryCodec<S> codec) {

		Object decode(byte[] snapshot) {
			return Objects.requireNonNull(this.codec.decode(snapshot));
		}

	}

}
