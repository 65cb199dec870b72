package io.omnipaxos.node.state;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.lang.ref.SoftReference;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.node.internal.heap.Room;
import org.jspecify.annotations.Nullable;

/**
 * Ends the loading of a state just before the heap is full, because an
 * {@link OutOfMemoryError} may end the process without an explanation. A JVM clears all
 * soft references before it throws one. So the loss of some softly referenced bytes is
 * the last warning, and leaves room to react. It disturbs a running application, so only
 * {@link Loading} uses it. For one thread.
 */
final class HeapReserve {

	private static final long HEAP = Runtime.getRuntime().maxMemory();

	private static final int PIECE = 64 << 10;

	private static final long PIECES = HEAP / 20 / PIECE;

	/** The heap is checked after so many bytes, whose objects fit into the reserve. */
	private static final long STEP = HEAP / 1024;

	/** There is no reserve until this part of the heap is used. */
	private static final double TIGHT = 0.7;

	/** Beyond this part without the reserve, a JVM does little but collect garbage. */
	private static final double FULL = 0.89;

	private static final double FULL_WITH_RESERVE = 0.94;

	/** A heap that has lost the reserve is too fragmented or full from here on. */
	private static final double FULL_AFTER_LOSS = 0.85;

	private final List<SoftReference<byte[]>> pieces = new ArrayList<>();

	private long loaded;

	private long checked;

	/** Is cleared by the first collection after a check. */
	private WeakReference<Object> sentinel = new WeakReference<>(this);

	/**
	 * Counts bytes that are becoming objects.
	 * @throws ExhaustedException if the heap has no room for more
	 */
	void load(long bytes) {
		this.loaded += bytes;
		if (this.loaded - this.checked < STEP) {
			return;
		}
		this.checked = this.loaded;
		boolean lost = this.pieces.stream().anyMatch((piece) -> piece.get() == null);
		if (lost || (this.sentinel.get() == null && isUsed(FULL_WITH_RESERVE))) {
			this.pieces.clear();
			if (isUsedWithoutGarbage(lost ? FULL_AFTER_LOSS : FULL)) {
				throw new ExhaustedException(this.loaded);
			}
		}
		this.sentinel = new WeakReference<>(new Object());
		if (this.pieces.isEmpty() && isUsed(TIGHT)) {
			while (this.pieces.size() < PIECES) {
				this.pieces.add(new SoftReference<>(new byte[PIECE]));
			}
		}
	}

	private static boolean isUsedWithoutGarbage(double part) {
		if (isUsed(part)) {
			System.gc();
		}
		return isUsed(part);
	}

	private static boolean isUsed(double part) {
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() > part * HEAP;
	}

	/** Returns a stream that {@linkplain #load counts} what is read from another. */
	InputStream guard(InputStream in) {
		return new FilterInputStream(in) {

			@Override
			public int read(byte[] target, int from, int length) throws IOException {
				int count = super.read(target, from, length);
				load(Math.max(count, 0));
				return count;
			}

		};
	}

	/** The heap is too small for what was being loaded. */
	static final class ExhaustedException extends IllegalStateException {

		private static final long serialVersionUID = 1L;

		private final long loaded;

		ExhaustedException(long loaded) {
			super("The heap of %s has no room for the state".formatted(Room.text(HEAP)));
			this.loaded = loaded;
		}

		/**
		 * Returns the one among the causes of a failure, which a parser may have wrapped.
		 */
		static @Nullable ExhaustedException in(@Nullable Throwable failure) {
			if (failure == null || failure instanceof ExhaustedException) {
				return (ExhaustedException) failure;
			}
			return in(failure.getCause());
		}

		/** Returns the bytes that have fitted. */
		long loaded() {
			return this.loaded;
		}

	}

}
