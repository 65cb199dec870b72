package io.omnipaxos.simulation.internal.life;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

import io.omnipaxos.simulation.Bookings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The order of {@code Set.of}, identity hash codes and the loaded classes differ between
 * processes, but simulations must not.
 */
@Tag("full")
class SameLifeTests {

	/** Short runs, each of which is simulated by two processes. */
	private static final long FIRST = 4;

	private static final long LAST = 5;

	@Test
	void aSeedGivesTheSameLifeInEveryProcess() throws IOException, InterruptedException {
		Process other = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
				"-XX:+EnableDynamicAgentLoading", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp",
				System.getProperty("java.class.path"), SameLifeTests.class.getName())
			.redirectError(ProcessBuilder.Redirect.DISCARD)
			.start();
		List<String> here = LongStream.rangeClosed(FIRST, LAST).mapToObj(SameLifeTests::live).toList();
		// The tool that moves a node's data prints to this output.
		List<String> there = new String(other.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines()
			.filter((line) -> line.matches("\\d+: -?\\d+ .*"))
			.toList();

		assertThat(other.waitFor()).isZero();
		assertThat(there).containsExactlyInAnyOrderElementsOf(here);
	}

	/** Runs the simulations in another order. */
	public static void main(String[] args) {
		for (long seed = LAST; seed >= FIRST; seed--) {
			System.out.println(live(seed));
		}
	}

	private static String live(long seed) {
		Life<Bookings> life = new Life<>(Bookings.application(), EventPlan.draw(seed));
		String problem = life.live();
		return "%s: %s %s".formatted(seed, life.hash(), problem);
	}

}
