package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static io.omnipaxos.objects.internal.shape.StoredForm.digest;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Objects with many references, or that are copied by each change, must not take more
 * time than their size requires. Otherwise, these tests would run for days.
 */
@Timeout(120)
class ManyPlacesTests {

	@Test
	void digestsAddUpOnceWhatStandsInManyPlaces() {
		Nested one = new Nested();
		one.lists = many(many(many(many(many(many(new ArrayList<>(List.of(1))))))));
		long before = digest(one);

		one.lists.get(0).get(0).get(0).get(0).get(0).get(0).set(0, 2);

		assertThat(digest(one)).isNotEqualTo(before);
	}

	private static <T> List<T> many(T content) {
		return new ArrayList<>(Collections.nCopies(1_000, content));
	}

	/** Nodes of the previous release compare their digests with ours. */
	@Test
	void digestsOfOneAndOfManyEqualObjectsAreTheSame() {
		Prices prices = new Prices(IntStream.range(0, 100).boxed().toList());
		Orders shared = new Orders();
		Orders copied = new Orders();
		for (int i = 0; i < 10; i++) {
			shared.prices.add(prices);
			copied.prices.add(new Prices(new ArrayList<>(prices.all)));
		}

		assertThat(digest(shared)).isEqualTo(digest(copied)).isEqualTo(-1_196_699_742_520_953_758L);
	}

	@Test
	void readsAListThatIsCopiedByEachChange() {
		Listeners listeners = new Listeners();
		listeners.ids.addAll(IntStream.range(0, 1_000_000).boxed().toList());

		assertThat(back(listeners).ids).hasSize(1_000_000).isEqualTo(listeners.ids);
	}

	static class Nested {

		private List<List<List<List<List<List<List<Integer>>>>>>> lists = new ArrayList<>();

	}

	static class Orders {

		private final List<Prices> prices = new ArrayList<>();

	}

	static class Prices {

		private final List<Integer> all;

		Prices(List<Integer> all) {
			this.all = all;
		}

	}

	static class Listeners {

		private final CopyOnWriteArrayList<Integer> ids = new CopyOnWriteArrayList<>();

	}

}
