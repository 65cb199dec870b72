package io.omnipaxos.node.state;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.omnipaxos.node.EntrySamples;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The content of a state may change from release to release, as long as its snapshots can
 * be read.
 */
@Tag("full")
class StateSamplesTests {

	@TempDir
	private Path directory;

	@Test
	void namesARecordThatRefusesNullForANewComponent() {
		check(First.class, new First.Add("book"));

		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> check(Strict.class, new Strict.Add("book", "signed")))
			.withMessageContainingAll("0001.json", "Line was stored before it had [note], and its constructor refuses");
	}

	@Test
	void addsASampleForEachForm() throws IOException {
		check(First.class, new First.Add("book"));
		check(First.class, new First.Add("pen"));
		assertThat(samples()).hasSize(1);

		check(Lenient.class, new Lenient.Add("book", "signed"));
		check(Lenient.class, new Lenient.Add("cup", "blue"));
		assertThat(samples()).hasSize(2);
	}

	private <S> void check(Class<S> state, Command<? super S, ?> command) {
		CommandCheck.apply(EntrySamples.in(this.directory), StateType.of(state, command.getClass()).named("cart"),
				List.of(command));
	}

	private List<Path> samples() throws IOException {
		try (Stream<Path> files = Files.list(this.directory.resolve("cart-state"))) {
			return files.toList();
		}
	}

	static class First {

		private final List<Line> lines = new ArrayList<>();

		record Line(String sku) {
		}

		record Add(String sku) implements Command<First, Integer> {

			@Override
			public Integer applyTo(First cart, Applied at) {
				cart.lines.add(new Line(this.sku));
				return cart.lines.size();
			}

		}

	}

	static class Strict {

		private final List<Line> lines = new ArrayList<>();

		record Line(String sku, String note) {

			Line {
				Objects.requireNonNull(note);
			}

		}

		record Add(String sku, String note) implements Command<Strict, Integer> {

			@Override
			public Integer applyTo(Strict cart, Applied at) {
				cart.lines.add(new Line(this.sku, this.note));
				return cart.lines.size();
			}

		}

	}

	static class Lenient {

		private final List<Line> lines = new ArrayList<>();

		record Line(String sku, @Nullable String note) {

			Line {
				note = (note != null) ? note : "";
			}

		}

		record Add(String sku, String note) implements Command<Lenient, Integer> {

			@Override
			public Integer applyTo(Lenient cart, Applied at) {
				cart.lines.add(new Line(this.sku, this.note));
				return cart.lines.size();
			}

		}

	}

}
