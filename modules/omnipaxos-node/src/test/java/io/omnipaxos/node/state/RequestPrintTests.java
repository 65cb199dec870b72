package io.omnipaxos.node.state;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

import com.fasterxml.jackson.annotation.JsonTypeName;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** If another node or version repeats a request, it is still the same one. */
class RequestPrintTests {

	private static final Gift GIFT = new Gift("Ann", true);

	private static final CommandType<Object> ORDER = type(Order.class);

	private static final long PRINT = print(ORDER, new Order(List.of("pen", "book"), GIFT));

	/** One release has another component, and another has them in another order. */
	@Test
	void neitherTheOrderOfComponentsNorAbsentOnesCount() {
		assertThat(print(type(LaterOrder.class), new LaterOrder(null, GIFT, List.of("pen", "book"), Optional.empty())))
			.isEqualTo(PRINT);
	}

	@Test
	void anythingElseDoes() {
		assertThat(print(ORDER, new Order(List.of("book", "pen"), GIFT))).isNotEqualTo(PRINT);
		assertThat(print(ORDER, new Order(List.of("pen", "book", "pen"), GIFT))).isNotEqualTo(PRINT);
		assertThat(print(ORDER, new Order(List.of("pen", "book"), new Gift("Bob", true)))).isNotEqualTo(PRINT);
		assertThat(
				print(type(LaterOrder.class), new LaterOrder("null", GIFT, List.of("pen", "book"), Optional.empty())))
			.isNotEqualTo(PRINT);
		assertThat(RequestPrint.of("gift", "{}".getBytes())).isNotEqualTo(RequestPrint.of("order", "{}".getBytes()));
	}

	/** Like a patch, in which null removes a key. */
	@Test
	void whatIsNullInAMapOrAListSaysSomething() {
		CommandType<Object> patch = type(Patch.class);
		Patch removesA = new Patch(Collections.singletonMap("a", null), List.of());

		assertThat(print(patch, removesA))
			.isNotEqualTo(print(patch, new Patch(Collections.singletonMap("b", null), List.of())))
			.isNotEqualTo(print(patch, new Patch(Map.of(), List.of())))
			.isNotEqualTo(print(patch, new Patch(removesA.changes(), Arrays.asList((String) null))))
			.isEqualTo(print(patch, new Patch(new TreeMap<>(removesA.changes()), List.of())));
	}

	/** States store them, and these are the numbers that release 0.0.7 computes. */
	@Test
	void printsAndPartsStayTheSame() {
		Payment payment = new Payment(new UUID(1, 2), Instant.parse("2024-02-29T10:15:30.120Z"),
				LocalDate.of(2024, 3, 1), new BigDecimal("12.50"), Method.CARD);

		assertThat(Stream
			.of(new Amount(4), new Transfer("a \"b\" \\", -1, 2, true, "null"),
					new Transfer(null, 1, 2, false, "\u00e9"), payment, new Rent(ChronoUnit.HALF_DAYS), new Refund(4),
					new Wrap(GIFT), new Ping())
			.map(RequestPrintTests::printAndParts)).containsExactly("f837949ccb7360fb 370e49d9835934e4",
					"3ba8f123e403cc2c 7830dee599e28e0", "33280d6f53c89a04 8208e59ebce700f7",
					"eb83e8e2ea329e16 148f8a4b8a2f5c8", "73a60733df5e31a8 29c8c9d3a3cda1d6",
					"b7c18a14b4cd1561 370e49d981ff8f6f", "7ea24e22694862a8 197578389e378471", "c19a3fa313c66298 1");
	}

	@Test
	void commandsThatGetTheirFirstComponentAreTheSame() {
		CommandParts without = type(Ping.class).parts(new Ping());
		CommandParts with = type(Count.class).parts(new Count(4));

		assertThat(without.isMoreOrLessThan(with)).isTrue();
		assertThat(with.isMoreOrLessThan(without)).isTrue();
		assertThat(without.isMoreOrLessThan(without)).isFalse();
		assertThat(with.isMoreOrLessThan(CommandParts.UNKNOWN)).isFalse();

	}

	private static String printAndParts(Command<Object, Integer> command) {
		CommandType<Object> type = type(command.getClass());
		type.decode(type.encode(command), 0);
		return "%x %x".formatted(print(type, command), type.parts(command).bits());
	}

	private static CommandType<Object> type(Class<?> command) {
		return new CommandType<>("order", command, Integer.class);
	}

	private static long print(CommandType<Object> type, Command<Object, Integer> command) {
		return type.print(command, type.encode(command));
	}

	sealed interface Correction extends Command<Object, Integer> {

		@Override
		default Integer applyTo(Object state, Applied at) {
			return 0;
		}

	}

	@JsonTypeName("repayment")
	record Refund(int cents) implements Correction {
	}

	record Wrap(Gift gift) implements Correction {
	}

	record Gift(String to, boolean paper) {
	}

	interface Counting extends Command<Object, Integer> {

		@Override
		default Integer applyTo(Object state, Applied at) {
			return 0;
		}

	}

	record Transfer(@Nullable String to, long amount, int parts, boolean urgent, String a) implements Counting {
	}

	record Payment(UUID id, Instant time, LocalDate day, BigDecimal amount, Method method) implements Counting {
	}

	record Rent(ChronoUnit period) implements Counting {
	}

	enum Method {

		CARD;

		@Override
		public String toString() {
			return "by card";
		}

	}

	record Amount(int by) implements Counting {
	}

	sealed interface Change extends Counting {

	}

	record Count(int by) implements Change {
	}

	record Ping() implements Counting {
	}

	record Order(List<String> skus, Gift gift) implements Counting {
	}

	record LaterOrder(@Nullable String note, Gift gift, List<String> skus,
			Optional<String> voucher) implements Counting {
	}

	record Patch(Map<String, @Nullable Integer> changes, List<@Nullable String> order) implements Counting {
	}

}
