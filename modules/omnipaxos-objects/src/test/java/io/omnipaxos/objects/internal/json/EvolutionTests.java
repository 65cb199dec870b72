package io.omnipaxos.objects.internal.json;

import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** Stored values are read correctly or refused after their type has changed. */
class EvolutionTests {

	/** Reads and writes entries like the first release, with Jackson's defaults. */
	private static final JsonMapper FIRST_RELEASE = JsonMapper.builder().build();

	private static <T> T read(Class<T> type, Object written) {
		return JsonCodec.<T>of(type).decode(JsonCodec.of(written.getClass()).encode(written));
	}

	private static <T> T readOfFirstRelease(Class<T> type, Object written) {
		return JsonCodec.<T>of(type).decode(FIRST_RELEASE.writeValueAsBytes(written));
	}

	@Test
	void aComponentThatWasAddedHasItsDefault() {
		assertThat(read(Later.class, new Order("a", 1))).isEqualTo(new Later("a", 1, false, '\0', 0, 0.0, null, null));
		assertThat(readOfFirstRelease(Later.class, new Order("a", 1)))
			.isEqualTo(new Later("a", 1, false, '\0', 0, 0.0, null, null));
	}

	/** The value was not zero. */
	@Test
	void aNullIsNoPrimitive() {
		assertThatIllegalArgumentException().isThrownBy(() -> read(Order.class, new Boxed("a", null)))
			.withMessageContaining("count");
	}

	@Test
	void aComponentThatWasRemovedIsPassedOver() {
		assertThat(read(Order.class, new Later("a", 1, true, 'x', 5, 1, 5L, "note"))).isEqualTo(new Order("a", 1));
	}

	@Test
	void aComponentThatWasRenamedIsNotTakenForNew() {
		assertThatIllegalArgumentException().isThrownBy(() -> read(Renamed.class, new Order("a", 1)))
			.withMessageContaining("[count]")
			.withMessageContaining("[quantity]")
			.withMessageContaining("@JsonAlias");
		assertThatIllegalArgumentException().isThrownBy(() -> read(Lenient.class, new Order("a", 1)))
			.withMessageContaining("[quantity]");
		assertThatIllegalArgumentException()
			.isThrownBy(() -> read(RenamedLines.class, new Lines(List.of(new Order("a", 1)))));
		assertThat(read(Aliased.class, new Order("a", 1))).isEqualTo(new Aliased("a", 1, null));
	}

	/** Aliases and explicitly ignored components are known. */
	@Test
	void whatWasRemovedMayBeNamed() {
		assertThat(read(Replaced.class, new Order("a", 1))).isEqualTo(new Replaced("a", null));
	}

	@Test
	void whatAGetterComputesIsNoComponent() {
		assertThat(read(TicketNow.class, new Ticket(1))).isEqualTo(new TicketNow(1, null));
	}

	@Test
	void constantsAreStoredByName() {
		byte[] bytes = JsonCodec.of(Trade.class).encode(new Trade(Side.SELL, Map.of(Side.BUY, 1)));
		assertThat(new String(bytes, StandardCharsets.UTF_8)).isEqualTo(" {\"side\":\"SELL\",\"count\":{\"BUY\":1}}");
		assertThat(read(Trade.class, new Trade(Side.SELL, Map.of(Side.BUY, 1))))
			.isEqualTo(new Trade(Side.SELL, Map.of(Side.BUY, 1)));
	}

	@Test
	void aConstantMayGetATextAndLoseIt() {
		assertThat(read(Spoken.class, new Mute(Word.YES))).isEqualTo(new Spoken(SpokenWord.YES));
		assertThat(read(Mute.class, new Spoken(SpokenWord.YES))).isEqualTo(new Mute(Word.YES));
		assertThat(readOfFirstRelease(Spoken.class, new Mute(Word.YES))).isEqualTo(new Spoken(SpokenWord.YES));
	}

	/** The text of one constant is the name of another. */
	@Test
	void aTextIsNotTakenForANameNorANameForAText() {
		for (SpokenWord word : SpokenWord.values()) {
			assertThat(read(Spoken.class, new Spoken(word)).word()).isEqualTo(word);
			assertThat(readOfFirstRelease(Spoken.class, new Spoken(word)).word()).isEqualTo(word);
		}
	}

	@Test
	void aConstantThatIsNotKnownIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> read(Mute.class, new Spoken(SpokenWord.PERHAPS)))
			.withMessageContaining("no constant of");
	}

	/**
	 * Numbers must not be truncated, and texts that are not numbers must not be
	 * converted.
	 */
	@Test
	void anotherTypeOfAComponentIsRefusedWhereItLosesSomething() {
		assertThat(read(Wide.class, new Narrow(5))).isEqualTo(new Wide(5L));
		assertThat(read(Narrow.class, new Wide(5))).isEqualTo(new Narrow(5));
		assertThatIllegalArgumentException().isThrownBy(() -> read(Narrow.class, new Wide(1L << 40)));
		assertThatIllegalArgumentException().isThrownBy(() -> read(Narrow.class, new Fraction(12.7)));
		assertThatIllegalArgumentException().isThrownBy(() -> read(Wide.class, new Fraction(12.7)));
		assertThatIllegalArgumentException().isThrownBy(() -> read(Flag.class, new Narrow(5)));
		assertThatIllegalArgumentException().isThrownBy(() -> read(BoxedNumber.class, new Text("")));
	}

	/** During an upgrade, the first release reads entries of the present one. */
	@Test
	void theFirstReleaseReadsWhatIsWritten() {
		Moment moment = new Moment(ZonedDateTime.parse("2026-01-01T00:30:00+01:00[Europe/Paris]"),
				OffsetDateTime.parse("2026-01-01T00:30:00+02:00"), new Sparse(null, 1), Word.YES);
		Moment read = FIRST_RELEASE.readValue(JsonCodec.of(Moment.class).encode(moment), Moment.class);
		assertThat(read.zoned().toInstant()).isEqualTo(moment.zoned().toInstant());
		assertThat(read.offset().toInstant()).isEqualTo(moment.offset().toInstant());
		assertThat(read.sparse()).isEqualTo(moment.sparse());
		assertThat(read.word()).isEqualTo(moment.word());
	}

	/** A new name requires two releases: both read both names, and each writes one. */
	@Test
	void aNewNameIsReadBeforeItIsWritten() {
		assertThat(read(Prepared.class, new Renamed("a", 1))).isEqualTo(new Prepared("a", 1));
		assertThat(read(Aliased.class, new Prepared("a", 1))).isEqualTo(new Aliased("a", 1, null));
		assertThat(read(PreparedState.class, new State(Stage.CLOSED))).isEqualTo(new PreparedState(PreparedStage.DONE));
		assertThat(read(State.class, new PreparedState(PreparedStage.DONE))).isEqualTo(new State(Stage.CLOSED));
		assertThat(read(PreparedEvent.class, new Paid(5))).isEqualTo(new Payed(5));
		assertThat(read(Event.class, new Payed(5))).isEqualTo(new Paid(5));
	}

	@Test
	void aSubtypeThatIsNotKnownIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> read(PreparedEvent.class, new Refunded()))
			.withMessageContaining("refunded");
	}

	/**
	 * This is why a new component requires two releases if entries are folded into
	 * snapshots.
	 */
	@Test
	void anOlderNodeFoldsAwayWhatItDoesNotKnow() {
		Order folded = read(Order.class, new Later("a", 1, true, 'x', 5, 1, 5L, "note"));
		assertThat(read(Later.class, folded)).isEqualTo(new Later("a", 1, false, '\0', 0, 0.0, null, null));
	}

	@Test
	void aNumberMayBecomeATextAndAPrimitiveItsWrapper() {
		assertThat(read(Text.class, new Narrow(5))).isEqualTo(new Text("5"));
		assertThat(read(BoxedNumber.class, new Narrow(5))).isEqualTo(new BoxedNumber(5));
		assertThatIllegalArgumentException().isThrownBy(() -> read(Narrow.class, new Text("five")));
	}

	record Order(String id, int count) {
	}

	record Boxed(String id, Integer count) {
	}

	record Later(String id, int count, boolean secret, char letter, long size, double rate, Long boxed, String note) {
	}

	record Renamed(String id, int quantity) {
	}

	@JsonIgnoreProperties(ignoreUnknown = true)
	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Lenient(String id, Integer quantity) {
	}

	record Aliased(String id, @JsonAlias("count") int quantity, String note) {
	}

	record Prepared(String id, @JsonAlias("quantity") int count) {
	}

	enum PreparedStage {

		OPEN, @JsonAlias("CLOSED")
		DONE

	}

	record PreparedState(PreparedStage stage) {
	}

	enum Stage {

		OPEN, @JsonAlias("DONE")
		CLOSED

	}

	record State(Stage stage) {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes(@JsonSubTypes.Type(value = Payed.class, names = { "payed", "paid" }))
	sealed interface PreparedEvent {

	}

	record Payed(int amount) implements PreparedEvent {
	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
	@JsonSubTypes({ @JsonSubTypes.Type(value = Paid.class, names = { "paid", "payed" }),
			@JsonSubTypes.Type(value = Refunded.class, name = "refunded") })
	sealed interface Event {

	}

	record Paid(int amount) implements Event {
	}

	record Refunded() implements Event {
	}

	@JsonIgnoreProperties("count")
	record Replaced(String id, String note) {
	}

	record Lines(List<Order> lines) {
	}

	record RenamedLines(List<Renamed> lines) {
	}

	record Ticket(int price) {

		public boolean isFree() {
			return this.price == 0;
		}

	}

	record TicketNow(int price, String seat) {

		public boolean isFree() {
			return this.price == 0;
		}

	}

	enum Side {

		BUY, SELL;

		@Override
		public String toString() {
			return "side of a trade";
		}

	}

	record Trade(Side side, Map<Side, Integer> count) {
	}

	enum Word {

		YES, NO

	}

	record Mute(Word word) {
	}

	enum SpokenWord {

		YES("Yes"), NO("PERHAPS"), PERHAPS("NO");

		private final String text;

		SpokenWord(String text) {
			this.text = text;
		}

		@Override
		public String toString() {
			return this.text;
		}

	}

	record Spoken(SpokenWord word) {
	}

	record Narrow(int number) {
	}

	record Wide(long number) {
	}

	record Flag(boolean number) {
	}

	record Text(String number) {
	}

	record BoxedNumber(Integer number) {
	}

	record Fraction(double number) {
	}

	@JsonInclude(JsonInclude.Include.NON_NULL)
	record Sparse(String text, int number) {
	}

	record Moment(ZonedDateTime zoned, OffsetDateTime offset, Sparse sparse, Word word) {
	}

}
