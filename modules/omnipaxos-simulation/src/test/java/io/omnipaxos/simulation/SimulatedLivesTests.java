package io.omnipaxos.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Complete clusters recover from all kinds of faults. */
class SimulatedLivesTests {

	static Stream<Path> kept() throws IOException {
		return Files.list(Path.of("src", "test", "resources", "lives"));
	}

	@ParameterizedTest
	@MethodSource("kept")
	@Tag("full")
	void whatWentWrongOnceGoesWellNow(Path life) throws IOException {
		Bookings.lives().live(Files.readString(life));
	}

	@Test
	@Tag("seeded")
	void clustersOutliveWhateverHappens() {
		Seeds.live(2, Bookings.lives()::live);
	}

	@Test
	void thereIsOneLifeHoweverShortTheTimeIs() {
		assertThat(Bookings.lives().live(4, Duration.ZERO)).isOne();
	}

	@Test
	void aRuleThatDoesNotHoldIsExplainedByAShorterLife() {
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> Bookings.lives().keeping((bookings) -> bookings.isEmpty()).live(1))
			.withMessageContainingAll("The life of seed 1 goes wrong", "The rule of the state does not hold",
					"events it goes wrong, too");
	}

}
