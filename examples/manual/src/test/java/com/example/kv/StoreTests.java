package com.example.kv;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import static org.assertj.core.api.Assertions.assertThat;

@SpringBootTest
class StoreTests {

	@Test
	void readsWhatWasWritten(@Autowired Store store) {
		store.put("answer", 7).join();

		assertThat(store.get("answer").join().getBody()).isEqualTo(new KeyValue("answer", 7));
	}

}
