package io.omnipaxos.work;

import java.util.stream.LongStream;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatCode;

/** Seeded histories of an {@link Auction}. */
@Tag("full")
@Tag("seeded")
class AuctionTests {

	private static final int SEEDS = Effort.times(5);

	@Test
	void noMessageIsLostEachLoserIsUndoneAndProgressNeverGoesBack() {
		LongStream.range(0, SEEDS).forEach((seed) -> {
			Auction auction = new Auction(seed);
			assertThatCode(auction::live).as(() -> "Seed %s:%n%s".formatted(seed, auction.history()))
				.doesNotThrowAnyException();
		});
	}

}
