package io.omnipaxos.objects.internal.shape;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

import org.junit.jupiter.api.Test;

import static io.omnipaxos.objects.internal.shape.StoredForm.back;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Final fields keep the objects of the constructor, because other objects may depend on
 * them. Besides, Java will forbid such changes.
 */
class FinalFieldTests {

	@Test
	void aCounterStaysTheOneThatWasGivenAway() {
		Till till = new Till();
		till.sold.set(7);
		till.names.append("ada");

		Till back = back(till);

		assertThat(back.total.getAsLong()).isEqualTo(7);
		assertThat(back.text).hasToString("ada");
	}

	@Test
	void aConstructorIsGivenWhatIsFinal() {
		Till till = new Till();
		till.lines.add(new Line("book", 2));

		Line back = back(till).lines.get(0);

		assertThat(back.sku).isEqualTo("book");
		assertThat(back.label).isEqualTo("2 x book");
	}

	@Test
	void aFieldThatIsNewStaysAsTheOtherConstructorMakesIt() {
		Till back = StoredForm.read("{\"lines\":[{\"quantity\":2}]}", Till.class);

		assertThat(back.lines.get(0).label).isEqualTo("2 x thing");
	}

	/** The object was created without parameters, and then filled by commands. */
	@Test
	void aConstructorThatRefusesWhatIsStoredIsNotAsked() {
		Till till = new Till();
		till.days.add(new Day());

		assertThat(back(till).days.get(0).number).isZero();
	}

	/**
	 * A constructor that creates its own list would return a view of that, instead of the
	 * stored one.
	 */
	@Test
	void aViewGoesOnShowingItsField() {
		Till till = new Till();
		till.baskets.add(new Basket("ada"));

		Basket back = back(till).baskets.get(0);
		back.items.add("book");

		assertThat(back.owner).isEqualTo("ada");
		assertThat(back.shown).containsExactly("book");
		assertThat(back.view).containsExactly("book");
	}

	/** The constructor would add the stored elements again. */
	@Test
	void aConstructorIsNotGivenAListThatItMayChange() {
		Till till = new Till();
		till.journals.add(new Journal("ada", new ArrayList<>()));

		assertThat(back(till).journals.get(0).lines).containsExactly("begun by ada");
	}

	static class Till {

		private final AtomicLong sold = new AtomicLong();

		private final transient LongSupplier total = this.sold::get;

		private final StringBuilder names = new StringBuilder();

		private final transient CharSequence text = this.names;

		private final List<Line> lines = new ArrayList<>();

		private final List<Line> view = Collections.unmodifiableList(this.lines);

		private final List<Day> days = new ArrayList<>();

		private final List<Basket> baskets = new ArrayList<>();

		private final List<Journal> journals = new ArrayList<>();

	}

	static class Journal {

		private final String owner;

		private final List<String> lines;

		Journal() {
			this("nobody", new ArrayList<>());
		}

		Journal(String owner, List<String> lines) {
			this.owner = owner;
			this.lines = lines;
			lines.add("begun by " + this.owner);
		}

	}

	static class Basket {

		private final String owner;

		private List<String> items = new ArrayList<>();

		private List<String> shown = Collections.unmodifiableList(this.items);

		private final transient List<String> view = Collections.unmodifiableList(this.items);

		Basket() {
			this("nobody");
		}

		Basket(String owner) {
			this.owner = owner;
		}

	}

	static class Line {

		private final String sku;

		private final int quantity;

		private final transient String label;

		Line() {
			this("thing", 0);
		}

		Line(String sku, int quantity) {
			this.sku = sku;
			this.quantity = quantity;
			this.label = quantity + " x " + sku;
		}

	}

	static class Day {

		private final int number;

		Day() {
			this.number = 0;
		}

		Day(int number) {
			if (number == 0) {
				throw new IllegalArgumentException("There is no such day");
			}
			this.number = number;
		}

	}

}
