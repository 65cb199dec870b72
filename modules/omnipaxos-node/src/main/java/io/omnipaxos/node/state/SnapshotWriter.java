package io.omnipaxos.node.state;

import java.io.OutputStream;
import java.nio.file.Path;
import java.util.function.LongSupplier;

import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.internal.log.Pieces;
import io.omnipaxos.node.internal.log.StateKeeper;
import org.jspecify.annotations.Nullable;

/**
 * Writes one snapshot of a plain object, and checks that it can be read back, because it
 * replaces the commands.
 *
 * @param state the state
 * @param image its format
 * @param scratch directory for temporary files, or {@code null} for that of the system
 * @param <S> type of the state
 */
record SnapshotWriter<S>(LiveState<S> state, StateImage<S> image, @Nullable Path scratch) {

	/** Bytes of a snapshot whose state fits into the heap twice in any case. */
	private static final long SMALL = Runtime.getRuntime().maxMemory() / 256;

	/** A disk that is nearly full needs its space for the snapshot itself. */
	SnapshotWriter {
		if (scratch != null && scratch.toFile().getUsableSpace() < 4 * Room.of(state.log()).used()) {
			scratch = null;
		}
	}

	/**
	 * Writes the state between two commands, and then its large maps and its additional
	 * data while further commands are applied.
	 * @param limitOfState maximum size of the state in bytes
	 * @param limit maximum total size in bytes
	 */
	StateKeeper.State ofState(long index, long limitOfState, long limit) {
		Held held = this.image.hasLargeMaps() ? holdGradually(index, limitOfState)
				: this.state.at(index, (machine) -> hold(machine, limitOfState)).join();
		return finish(held, limit);
	}

	private Held holdGradually(long index, long limit) {
		Pieces written = new Pieces(limit, this.scratch, false);
		try {
			Begun begun = this.state
				.at(index,
						(machine) -> new Begun(this.image.capture(machine), this.image.beginWriting(machine, written)))
				.join();
			return new Held(begun.captured(), written, begun.rest().getAsLong());
		}
		catch (RuntimeException | Error ex) {
			written.release();
			throw ex;
		}
	}

	/** Writes the part of a machine that commands would change. */
	Held hold(StateMachine<S> machine, long limit) {
		CapturedState captured = this.image.capture(machine);
		Pieces written = captured.writeState(new Pieces(limit, this.scratch, false));
		// Without the state, so that a copy can leave the heap before the check.
		CapturedState rest = new CapturedState(captured.next(), captured.memory(), OutputStream::flush);
		return new Held(rest, written, this.image.digest(machine).orElseThrow());
	}

	/** Writes the rest, and checks the result. */
	StateKeeper.State finish(Held held, long limit) {
		SnapshotData snapshot = held.rest()
			.complete(held.written(), new Pieces(limit - held.written().size(), this.scratch, false));
		try {
			if (!isRestored(snapshot, held.digest())) {
				throw new IllegalStateException("State %s can't be restored from its snapshot as it was at index %s"
					.formatted(this.state.log().name(), held.rest().next()));
			}
			return new StateKeeper.State(held.rest().next(), snapshot);
		}
		catch (RuntimeException | Error ex) {
			snapshot.release();
			throw ex;
		}
	}

	/** Only a whole copy can tell that a snapshot is wrong. */
	private boolean isRestored(SnapshotData snapshot, long digest) {
		boolean large = snapshot.size() > SMALL;
		if (large && !this.image.isRecursive() && this.image.digestOfStored(snapshot) == digest) {
			return true;
		}
		Room room = Room.of(this.state.log());
		String name = this.state.log().name();
		if (large && room.used() + room.size(name) > Loading.FITTING) {
			throw new IllegalStateException(
					"The heap has no room for a copy of the state %s, which has to check its snapshot. Give every instance a larger heap"
						.formatted(name));
		}
		return this.image.digest(this.image.read(Pieces.open(snapshot))).orElseThrow() == digest;
	}

	private record Begun(CapturedState captured, LongSupplier rest) {
	}

	/** A written state, its additional data, and the digest of both. */
	record Held(CapturedState rest, Pieces written, long digest) {
	}

}
