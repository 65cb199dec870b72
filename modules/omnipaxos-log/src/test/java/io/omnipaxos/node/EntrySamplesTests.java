package io.omnipaxos.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An application detects in its own tests that it can't read its older entries. */
class EntrySamplesTests {

	@TempDir
	private Path directory;

	@Test
	void aTypeThatStillReadsThemPasses() {
		EntrySamples samples = EntrySamples.in(this.directory);
		samples.check(EntryType.of(Order.class).named("order"), List.of(new Order("a", 1)));
		assertThat(samples.check(EntryType.of(Extended.class).named("order"), List.of(new Extended("b", 2, "note"))))
			.containsExactly(new Extended("a", 1, null), new Extended("b", 2, "note"));
		assertThat(samples.check(EntryType.of(Extended.class).named("order"), List.of(new Extended("b", 2, "note"))))
			.hasSize(2);
	}

	@Test
	void aTypeThatHasForgottenAComponentFails() throws IOException {
		EntrySamples samples = EntrySamples.in(this.directory);
		samples.check(EntryType.of(Order.class).named("order"), List.of(new Order("a", 1)));
		assertThat(this.directory.resolve("order/0001.json")).hasContent("{\"id\":\"a\",\"count\":1}");
		// As an editor saves it.
		Files.writeString(this.directory.resolve("order/0001.json"), "{\"id\":\"a\",\"count\":1}\n");

		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> samples.check(EntryType.of(Renamed.class).named("order"), List.of()))
			.withMessageContaining("0001.json")
			.withMessageContaining("quantity");
	}

	record Order(String id, int count) {
	}

	record Extended(String id, int count, String note) {
	}

	record Renamed(String id, int quantity) {
	}

}
