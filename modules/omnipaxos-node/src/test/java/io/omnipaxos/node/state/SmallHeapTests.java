package io.omnipaxos.node.state;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.test.internal.Patience;
import org.awaitility.Awaitility;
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
	void anApplicationThatTakesMuchOfTheHeapIsWarnedAndKeepsItsLimit(String collector, @TempDir Path directory)
			throws Exception {
		assertThat(outputOf(directory, collector, LargeApplication.class)).contains("stays nearly full",
				"'omnipaxos.state.max-size'");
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

	static final class LargeApplication {

		private LargeApplication() {
		}

		public static void main(String[] args) {
			Program.run((notes) -> {
				Room room = Room.of(notes.log());
				long limit = room.limit();
				while (room.used() < 3 << 20) {
					notes.submit(Notes.Fill.of(20, 1000)).join();
				}
				Runtime jvm = Runtime.getRuntime();
				System.gc();
				long rest = (long) (0.83 * jvm.maxMemory()) - (jvm.totalMemory() - jvm.freeMemory());
				Collections.addAll(Program.OF_APPLICATION, new byte[(int) (rest >> 10)][1000]);
				ByteArrayOutputStream warnings = new ByteArrayOutputStream();
				System.setErr(new PrintStream(warnings, true, StandardCharsets.UTF_8));
				Awaitility.await().until(() -> {
					System.gc();
					return warnings.toString(StandardCharsets.UTF_8).contains("stays nearly full");
				});
				System.out.println(warnings.toString(StandardCharsets.UTF_8));
				assertThat(room.limit()).isEqualTo(limit);
				return 0;
			});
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
