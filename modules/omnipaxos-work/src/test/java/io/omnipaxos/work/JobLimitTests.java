package io.omnipaxos.work;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** How the methods that are jobs share a node. */
class JobLimitTests {

	@Test
	void fewerJobsWaitForTheirEndsOnceAnotherMethodIsInUse() {
		JobLimit limit = new JobLimit(Map.of("newsletter", 0));
		limit.begin(new Ticket("letter", 1, "newsletter", 0));
		assertThat(limit.allows("newsletter", 100)).isTrue();

		limit.begin(new Ticket("order", 2, "checkout", 0));

		assertThat(limit.allows("newsletter", 15)).isTrue();
		assertThat(limit.allows("newsletter", 16)).isFalse();
		assertThat(limit.allows("checkout", 100)).isTrue();
	}

	@Test
	void methodsShareEightJobsButEachGetsOne() {
		JobLimit limit = new JobLimit(Map.of("export", 0, "mail", 0));
		assertThat(begin(limit, "export", 100)).isEqualTo(8);
		assertThat(begin(limit, "mail", 100)).isOne();

		limit.end("export", (run) -> run.turn() < 2);

		assertThat(limit.allows("mail", 1)).isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "1, 8", "2, 8", "3, 7", "4, 6", "5, 5", "20, 5" })
	void aBacklogLeavesRoomInTheDefaultPoolForOtherMethods(int methods, int places) {
		JobLimit limit = new JobLimit(
				IntStream.range(0, methods).boxed().collect(Collectors.toMap(String::valueOf, (method) -> 0)));

		assertThat(begin(limit, "0", 100)).isEqualTo(places);
	}

	@ParameterizedTest
	@CsvSource({ "1, 8, 1", "2, 7, 2", "4, 5, 4", "8, 5, 4", "9, 8, 9" })
	void aLowAtOnceReservesPlacesAndAHighOneAddsThem(int atOnce, int exports, int mails) {
		JobLimit limit = new JobLimit(Map.of("export", 0, "mail", atOnce));

		assertThat(begin(limit, "export", 100)).isEqualTo(exports);
		assertThat(begin(limit, "mail", atOnce)).isEqualTo(mails);
	}

	@Test
	void jobsThatOnlyStoreTheirEndsAreNoLoad() {
		JobLimit limit = new JobLimit(Map.of("mail", 0));
		begin(limit, "mail", 3);

		limit.end("mail", (run) -> run.turn() == 0);

		assertThat(limit.load("mail", 3)).isEqualTo(2);
		assertThat(limit.load("checkout", 3)).isEqualTo(3);
	}

	@Test
	void aMethodBehindLongJobsBorrowsThePlacesOfIdleMethods() {
		JobLimit limit = new JobLimit(Map.of("export", 0, "mail", 0, "print", 0, "bill", 0, "index", 0));
		assertThat(begin(limit, "export", 100)).isEqualTo(5);

		assertThat(begin(limit, "mail", 100)).isEqualTo(3);
		assertThat(begin(limit, "print", 100)).isOne();
	}

	/** Returns how many of the jobs get a place. */
	private static int begin(JobLimit limit, String method, int jobs) {
		int begun = 0;
		while (begun < jobs && limit.allows(method, begun)) {
			limit.begin(new Ticket(method + begun, begun, method, 0));
			begun++;
		}
		return begun;
	}

}
