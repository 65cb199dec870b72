package io.omnipaxos.node.state;

import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.log.Room;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/** Fills the room of a process that ends at its first {@link OutOfMemoryError}. */
@Tag("full")
class SmallHeapTests {

	@ParameterizedTest
	@CsvSource({ "Serial, 20, true", "G1, 1000, true", "Serial, 1000, false" })
	void aFullStateIsLoadedAgainOrSaysWhatItNeeds(String collector, String length, String snapshot,
			@TempDir Path directory) throws Exception {
		assertThat(outputOf(directory, collector, Program.class, length, snapshot))
			.contains("The replicated states take", "Loaded again", "is too small for the state notes")
			.containsPattern("-Xmx\\d{3}m");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Serial", "G1" })
	void theRoomIsFullBeforeTheHeapIfTheApplicationTakesHalfOfThat(String collector, @TempDir Path directory)
			throws Exception {
		assertThat(outputOf(directory, collector, LargeApplication.class)).contains("other objects take");
	}

	@ParameterizedTest
	@ValueSource(strings = { "Serial", "G1" })
	void aScanInACrowdedHeapOnlyEndsIfItKeepsWhatItReads(String collector, @TempDir Path directory) throws Exception {
		assertThat(outputOf(directory, collector, Scans.class)).contains("Read all", "no room for a copy");
	}

	private static String outputOf(Path directory, String collector, Class<?> program, String... arguments)
			throws Exception {
		Path output = directory.resolve("output");
		List<String> command = new ArrayList<>(
				List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx96m",
						"-XX:+Use" + collector + "GC", "-XX:TieredStopAtLevel=1", "-XX:+ExitOnOutOfMemoryError", "-cp",
						System.getProperty("java.class.path"), program.getName()));
		command.addAll(List.of(arguments));
		Process process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		try {
			process.waitFor(Patience.LIMIT.toSeconds(), TimeUnit.SECONDS);
			String printed = Files.readString(output);
			assertThat(!process.isAlive() && process.exitValue() == 0).as(printed).isTrue();
			return printed;
		}
		finally {
			process.destroyForcibly();
		}
	}

	/** Leaves less of the heap than a {@link HeapReserve} takes. */
	static final class Scans {

		private static final int PIECE = 16 << 10;

		private static final List<byte[]> KEPT = new ArrayList<>();

		private Scans() {
		}

		public static void main(String[] args) {
			// This also sets up logging, as an application does before its heap is full.
			System.out.println("The heap has " + Room.text(Runtime.getRuntime().maxMemory()));
			SoftReference<byte[][]> rest = new SoftReference<>(new byte[(4 << 20) / PIECE][PIECE]);
			while (rest.get() != null) {
				KEPT.add(new byte[PIECE]);
			}
			scan((read) -> KEPT.set(0, read));
			System.out.println("Read all");
			try {
				scan(KEPT::add);
			}
			catch (HeapReserve.ExhaustedException ex) {
				KEPT.clear();
				System.out.println(ex.getMessage());
			}
		}

		private static void scan(Consumer<byte[]> reader) {
			HeapReserve reserve = HeapReserve.forScan();
			for (int read = 0; read < 20 << 20; read += PIECE) {
				reserve.load(PIECE);
				reader.accept(new byte[PIECE]);
			}
		}

	}

	static final class LargeApplication {

		private LargeApplication() {
		}

		public static void main(String[] args) {
			Collections.addAll(Program.OF_APPLICATION, new byte[800][64 << 10]);
			Program.run((notes) -> Program.fill(notes, 1000, true));
		}

	}

	static final class Program {

		private static final StorageFactory STORAGE = new MemoryStorageFactory("one", 0);

		static final List<byte[]> OF_APPLICATION = new ArrayList<>();

		private Program() {
		}

		public static void main(String[] args) {
			int length = Integer.parseInt(args[0]);
			boolean snapshot = Boolean.parseBoolean(args[1]);
			int size = run((notes) -> fill(notes, length, snapshot));
			assertThat(run(Program::size)).isEqualTo(size);
			System.out.println("Loaded again");
			Collections.addAll(OF_APPLICATION, new byte[900][64 << 10]);
			assertThatThrownBy(() -> run(Program::size)).hasMessageContaining("is too small");

		}

		private static int fill(Replicated<Notes> notes, int length, boolean snapshot) {
			while (!Room.of(notes.log()).isFull()) {
				notes.submit(Notes.Fill.of(20_000 / length, length)).join();
			}
			if (snapshot) {
				notes.log().snapshot(true).join();
			}
			return size(notes);
		}

		private static int size(Replicated<Notes> notes) {
			return notes.read((all) -> all.texts.size()).join();
		}

		private static int run(ToIntFunction<Replicated<Notes>> action) {
			NodeId id = new NodeId(1);
			try (OmniPaxosNode node = OmniPaxosNode
				.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1), ServerConfig.of(id)))
				.storage(STORAGE)
				.log(Notes.TYPE.log())
				.build()) {
				Replicated<Notes> notes = Notes.TYPE.on(node);
				node.start();
				int result = action.applyAsInt(notes);
				Notes all = notes.read((state) -> state).join();
				node.stop(Duration.ZERO);
				// Timers refer to a stopped node for a while, and the next one needs the
				// heap.
				all.texts.clear();
				return result;
			}
		}

	}

}
