package io.omnipaxos.node.state;

import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import io.omnipaxos.core.storage.SnapshotData;
import io.omnipaxos.core.storage.SnapshotInput;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.internal.log.Pieces;
import io.omnipaxos.node.state.StateEntryCodec.UnknownToThisVersionException;
import io.omnipaxos.node.state.internal.FewEvents;
import io.omnipaxos.node.state.internal.LargeMaps;
import io.omnipaxos.objects.internal.json.JsonFailures;
import io.omnipaxos.objects.internal.shape.GradualWrite;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;

/**
 * Writes a state machine as a snapshot, and restores it. The format is one byte for the
 * version, four for the length of the additional data, these data as JSON, and then the
 * state as its store writes it.
 *
 * @param <S> type of the state
 */
final class StateImage<S> {

	/** Releases without scheduled commands, events and effects stop at this version. */
	static final byte FORMAT = 2;

	/** The same for a state without any of these. */
	private static final byte FIRST_FORMAT = 1;

	static final int HEAD = 1 + Integer.BYTES;

	/** Deeper objects could cause a stack overflow. */
	private static final int MAX_DEPTH = 1000;

	static final JsonFactory JSON = JsonFactory.builder()
		// Names may be keys of maps, so there may be many that occur only once.
		.disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
		.disable(TokenStreamFactory.Feature.INTERN_PROPERTY_NAMES)
		.streamReadConstraints(StreamReadConstraints.builder()
			.maxNestingDepth(MAX_DEPTH)
			.maxNameLength(Integer.MAX_VALUE)
			.maxNumberLength(Integer.MAX_VALUE)
			.maxStringLength(Integer.MAX_VALUE)
			.build())
		.streamWriteConstraints(StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
		.build();

	private final CommandTypes<S> types;

	private final StateStore<S> store;

	/** See {@link StateMachine}. */
	private final Object turn = new Object();

	private final History history = new History();

	private volatile LongSupplier resultsSince = () -> Long.MIN_VALUE;

	StateImage(CommandTypes<S> types, StateStore<S> store) {
		this.types = types;
		this.store = store;
	}

	/** Returns the same for another node in this process. */
	StateImage<S> ofAnotherNode() {
		return new StateImage<>(this.types, this.store);
	}

	/** Returns whether the state is a plain object, which can have a second copy. */
	boolean isPlain() {
		return this.store instanceof PlainStore;
	}

	/** Returns the classes whose code determines the state and its digests. */
	Set<Class<?>> code() {
		Set<Class<?>> classes = new HashSet<>(this.types.classes());
		classes.addAll(this.types.events().classes());
		classes.add(this.types.state());
		if (this.store instanceof PlainStore<S> plain) {
			classes.addAll(plain.classes());
		}
		return classes;
	}

	/** Sets the time of the oldest call whose result is written. */
	void writeResultsSince(LongSupplier time) {
		this.resultsSince = time;
	}

	History history() {
		return this.history;
	}

	boolean hasFewEvents() {
		return FewEvents.class.isAssignableFrom(this.types.state());
	}

	boolean hasLargeMaps() {
		return isPlain() && LargeMaps.class.isAssignableFrom(this.types.state());
	}

	/** Returns whether {@link #digestOfStored} would make a whole copy. */
	boolean isRecursive() {
		return ((PlainStore<S>) this.store).isRecursive();
	}

	StateStore<S> store() {
		return this.store;
	}

	/** Returns the initial state. */
	StateMachine<S> begin() {
		return new StateMachine<>(this.types, this.store.create(), this.turn, this.history);
	}

	/** Returns a digest of the state, or nothing if states can't be compared. */
	OptionalLong digest(StateMachine<S> machine) {
		OptionalLong state = this.store.digest(machine.state());
		return state.isPresent() ? OptionalLong.of(state.getAsLong() + digestOfMemory(machine)) : state;
	}

	private static long digestOfMemory(StateMachine<?> machine) {
		return machine.schedules().digest() + machine.events().digest() + machine.open().digest();
	}

	/**
	 * Reads the snapshot of a plain object, and returns its digest. That usually needs no
	 * room for a copy.
	 */
	long digestOfStored(SnapshotData image) {
		StateMachine<S> rest = begin();
		try (InputStream memory = Pieces.open(image); InputStream state = Pieces.open(image)) {
			memory.skipNBytes(HEAD);
			readMemory(memory, new StateMemoryReader(this.types, rest, true), Set.of());
			state.skipNBytes(image.size() - lengthOfState(image));
			return digestOfMemory(rest) + ((PlainStore<S>) this.store).digestOfStored(state);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The state can't be restored", ex);
		}
	}

	private static void readMemory(InputStream memory, StateMemoryReader reader, Set<String> dropped) {
		try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), memory)) {
			reader.read(json, dropped);
		}
	}

	/** Visits all objects of a state. What a store of its own takes is not known. */
	long heapBytes(S state) {
		return (this.store instanceof PlainStore<S> plain) ? plain.heapBytes(state) : 0;
	}

	/** Writes a small state machine. */
	byte[] write(StateMachine<S> machine) {
		SnapshotData written = capture(machine).write(() -> new Pieces(Integer.MAX_VALUE));
		byte[] bytes = written.read(0, (int) written.size()).array();
		written.release();
		return bytes;
	}

	/** Returns the number of bytes for the state itself in a snapshot. */
	static long lengthOfState(SnapshotData image) {
		return image.size() - HEAD - ByteBuffer.wrap(image.read(1, Integer.BYTES).array()).getInt();
	}

	/**
	 * Captures a state machine, so that it can be written while the machine continues.
	 */
	CapturedState capture(StateMachine<S> machine) {
		StateMemory memory = StateMemory.of(machine, this.resultsSince.getAsLong());
		return new CapturedState(memory.next(), (out) -> new StateMemoryWriter(this.types).write(memory, out),
				this.store.capture(machine.state()));
	}

	/**
	 * Begins to write a state that {@linkplain #hasLargeMaps has large maps}.
	 * @return what writes the rest while commands are applied, and returns the digest
	 */
	LongSupplier beginWriting(StateMachine<S> machine, OutputStream out) {
		long ofMemory = digestOfMemory(machine);
		GradualWrite write = ((PlainStore<S>) this.store).begin(machine.state(), out,
				() -> Thread.holdsLock(this.turn));
		return () -> write.finish() + ofMemory;
	}

	StateMachine<S> read(byte[] image) {
		return read(new ByteArrayInputStream(image));
	}

	/**
	 * Restores a state machine.
	 * @throws UnknownToThisVersionException if only a newer version can read it
	 * @throws IllegalArgumentException if this is no snapshot, or does not fit the state
	 */
	StateMachine<S> read(InputStream image) {
		return read(image, UnaryOperator.identity());
	}

	private StateMachine<S> read(InputStream image, UnaryOperator<InputStream> guard) {
		try {
			DataInputStream head = new DataInputStream(image);
			int format = head.read();
			if (format != FORMAT && format != FIRST_FORMAT) {
				throw new UnknownToThisVersionException("a snapshot of another format");
			}
			Pieces memory = Pieces.of(head, head.readInt());
			try {
				Set<String> dropped = new TreeSet<>();
				S state = (this.store instanceof PlainStore<S> plain) ? plain.restore(guard.apply(image), dropped)
						: this.store.restore(image);
				StateMachine<S> machine = new StateMachine<>(this.types, state, this.turn, this.history);
				readMemory(guard.apply(Pieces.open(memory)), new StateMemoryReader(this.types, machine, false),
						dropped);
				return machine;
			}
			finally {
				memory.release();
			}
		}
		catch (JacksonException ex) {
			throw JsonFailures.unreadable("the snapshot of a state", ex);
		}
		catch (IOException ex) {
			throw new UncheckedIOException("The state can't be restored", ex);
		}
	}

	/**
	 * Restores a state machine from the snapshot at the beginning of a log.
	 * @param guard wraps the streams whose bytes become objects
	 * @throws StorageException if it can't be read
	 */
	StateMachine<S> readStored(SnapshotInput snapshot, UnaryOperator<InputStream> guard) {
		StateMachine<S> read = read(snapshot, guard);
		StorageException failure = snapshot.failure();
		if (failure != null) {
			// A store may have treated the failure as the end of the data.
			throw failure;
		}
		return read;
	}

	static String text(JsonParser json) {
		json.nextToken();
		return json.getString();
	}

}
