package io.omnipaxos.objects.internal.json;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The permitted classes of a sealed type are known, so that they need not be listed. */
class SealedTests {

	private final JsonCodec<Order> orders = JsonCodec.of(Order.class);

	@Test
	void comesBackAsItWasWithoutAnAnnotation() {
		Order order = new Order(new Payment.Card("1"), List.of(new Payment.Later.Bill(3), new Payment.Later.Rates(2)),
				Map.of("a", Size.L), new Payment.Card("2"));

		assertThat(this.orders.flaws()).isEmpty();
		assertThat(this.orders.decode(this.orders.encode(order))).isEqualTo(order);
		JsonCodec<Payment> payments = JsonCodec.wholly(Payment.class);
		assertThat(payments.decode(payments.encode(order.payment()))).isEqualTo(order.payment());
	}

	/** Annotations that are added later can read the same data. */
	@Test
	void isWrittenAsIfItWereAnnotated() {
		assertThat(text(JsonCodec.of(Plain.class).encode(new Plain(new Open(1)))))
			.isEqualTo(text(JsonCodec.of(Annotated.class).encode(new Annotated(new Told(1)))).replace("Told", "Open"))
			.contains("@type");
	}

	/** Previous releases have stored entries without type names. */
	@Test
	void keepsTheFormThatATypeHasByItself() {
		JsonCodec<Paid> codec = JsonCodec.of(Paid.class);

		assertThat(text(codec.encode(new Paid(new Euro(5), new Payment.Card("1")))))
			.isEqualTo("{\"amount\":5,\"card\":{\"number\":\"1\"}}");
		assertThat(codec.decode("{\"amount\":5,\"card\":{\"number\":\"1\"}}".getBytes(StandardCharsets.UTF_8)))
			.isEqualTo(new Paid(new Euro(5), new Payment.Card("1")));
	}

	@Test
	void aVocabularyNamesTheClassesThatAValueHas() {
		Vocabulary words = new Vocabulary("order", Order.class);
		Set<String> names = new TreeSet<>();

		words.collect(new Order(new Payment.Later.Bill(3), List.of(), Map.of(), new Payment.Card("2")), names);

		assertThat(names).anyMatch((name) -> name.matches("order\\.payment\\..*Bill"));
		assertThat(names).filteredOn((name) -> name.startsWith("order."))
			.allMatch((name) -> words.knows(name.substring("order.".length())));
		assertThat(words.knows("payment.Voucher.code")).isFalse();
	}

	private static String text(byte[] json) {
		return new String(json, StandardCharsets.UTF_8);
	}

	record Order(Payment payment, List<Payment.Later> later, Map<String, Kind> kinds, Payment.Card card) {
	}

	sealed interface Payment {

		record Card(String number) implements Payment {
		}

		sealed interface Later extends Payment {

			record Bill(int days) implements Later {
			}

			record Rates(int count) implements Later {
			}

		}

	}

	sealed interface Kind permits Size, Named {

	}

	enum Size implements Kind {

		S, L

	}

	record Named(String name) implements Kind {
	}

	record Plain(Untold open) {
	}

	sealed interface Untold permits Open {

	}

	record Open(int number) implements Untold {
	}

	record Annotated(Tells open) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	sealed interface Tells permits Told {

	}

	record Told(int number) implements Tells {
	}

	record Paid(Amount amount, Payment.Card card) {
	}

	sealed interface Amount permits Euro {

		@JsonValue
		int number();

		@JsonCreator
		static Amount of(int number) {
			return new Euro(number);
		}

	}

	record Euro(int number) implements Amount {
	}

}
