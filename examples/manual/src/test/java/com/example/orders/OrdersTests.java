package com.example.orders;

import java.time.Duration;
import java.util.List;

import io.omnipaxos.work.DurableWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.http.MediaType;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.web.context.WebApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

@Tag("full")
@SpringBootTest
class OrdersTests {

	private static final Order BOOK = new Order("book", 1999);

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Autowired
	private DurableWork work;

	@MockitoBean
	private Bank bank;

	@MockitoBean
	private Warehouse warehouse;

	@Test
	void anApprovedOrderIsShipped(@Autowired WebApplicationContext context) {
		MockMvcTester http = MockMvcTester.from(context);
		assertThat(http.put()
			.uri("/orders/order-17")
			.contentType(MediaType.APPLICATION_JSON)
			.content("{\"sku\":\"book\",\"cents\":1999}")).hasBodyTextEqualTo("true");
		await().untilAsserted(
				() -> assertThat(http.get().uri("/orders/order-17")).bodyText().contains("WAITING", "approval"));

		assertThat(http.post().uri("/orders/order-17/approval")).hasBodyTextEqualTo("true");

		await().untilAsserted(() -> assertThat(http.get().uri("/orders/order-17")).bodyText().contains("DONE"));
		verify(this.bank).charge(eq(1999L), any());
		verify(this.warehouse).ship(eq("book"), any());
	}

	@Test
	void aPaymentIsRetriedWhileTheBankIsDown() {
		given(this.bank.charge(eq(1999L), any())).willThrow(new IllegalStateException("503")).willReturn("payment-1");

		this.work.start("payment-17", Payments::collect, BOOK).join();

		assertThat(this.work.result("payment-17", String.class)).succeedsWithin(PATIENCE).isEqualTo("payment-1");
		verify(this.bank, times(2)).charge(eq(1999L), any());
	}

	@Test
	void aDeclinedCardIsNotRetried() {
		given(this.bank.charge(eq(1999L), any())).willThrow(new CardDeclined());

		this.work.start("payment-18", Payments::collect, BOOK).join();

		assertThat(this.work.result("payment-18", String.class)).succeedsWithin(PATIENCE).isEqualTo("declined");
		verify(this.bank).charge(eq(1999L), any());
	}

	@Test
	void theFirstAnswerCounts() {
		this.work.start("order-18", Parcels::decide, BOOK).join();

		boolean accepted = this.work.answer("order-18", "approval", true).join();

		assertThat(accepted).isTrue();
		assertThat(this.work.answer("order-18", "approval", false).join()).isFalse();
		assertThat(this.work.result("order-18", Boolean.class)).succeedsWithin(PATIENCE).isEqualTo(true);
	}

	@Test
	void aRepeatedMessageCountsOnce() {
		this.work.start("parcel-17", Parcels::track, BOOK).join();

		this.work.send("parcel-17", "scan", "Lund", "scan-1").join();
		this.work.send("parcel-17", "scan", "Lund", "scan-1").join();
		this.work.send("parcel-17", "scan", "delivered", "scan-2").join();

		assertThat(this.work.result("parcel-17", Object.class)).succeedsWithin(PATIENCE)
			.isEqualTo(List.of("Lund", "delivered"));
	}

	@Test
	void eachCarrierIsAskedInAChild() {
		given(this.warehouse.quote("post")).willReturn(700L);
		given(this.warehouse.quote("rail")).willReturn(500L);

		this.work.start("quote-17", Quotes::cheapest, List.of("post", "rail")).join();

		assertThat(this.work.result("quote-17", Long.class)).succeedsWithin(PATIENCE).isEqualTo(500L);
		assertThat(this.work.result("quote-17/quote post", Long.class).join()).isEqualTo(700L);
	}

}
