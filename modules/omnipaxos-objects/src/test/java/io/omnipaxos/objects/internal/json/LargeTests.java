package io.omnipaxos.objects.internal.json;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Snapshots are single values with many keys, and can be read like all others. */
class LargeTests {

	private final JsonCodec<Shop> codec = JsonCodec.of(Shop.class);

	@Test
	void aMapWithManyLongKeysComesBack() {
		Map<String, List<Item>> items = new LinkedHashMap<>();
		for (int i = 0; i < 20_000; i++) {
			items.put("%0200d".formatted(i), List.of(new Item("book", i)));
		}
		Shop shop = new Shop(items, "Main Street");
		byte[] json = this.codec.encode(shop);

		assertThat(json).hasSizeGreaterThan(4 << 20);
		assertThat(this.codec.decode(json)).isEqualTo(shop);
	}

	record Item(String name, int left) {
	}

	record Shop(Map<String, List<Item>> items, String place) {
	}

}
