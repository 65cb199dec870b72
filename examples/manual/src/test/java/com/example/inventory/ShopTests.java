package com.example.inventory;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
@SpringBootTest
class ShopTests {

	@Autowired
	private Shop shop;

	@Test
	void aRepeatedOrderReservesOnce() {
		this.shop.restock("book", 10).join();

		assertThat(this.shop.order("order-1", "book", 2).join()).isTrue();
		assertThat(this.shop.order("order-1", "book", 2).join()).isTrue();

		assertThat(this.shop.stock("book").join()).isEqualTo(8);
	}

}
