package io.omnipaxos.objects.internal.shape;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Base64;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/**
 * Numbers, texts, times and other immutable objects, each written as a single JSON value.
 */
final class ValueShape extends Shape {

	private static final Map<Class<?>, ValueShape> KNOWN = new HashMap<>();

	private static final int USUAL_HEAP_BYTES = 24;

	private static final Map<Class<?>, Integer> HEAP_BYTES = Map.of(Boolean.class, 0, Currency.class, 0, Integer.class,
			16, UUID.class, 32, BigDecimal.class, 88, BigInteger.class, 64, LocalDateTime.class, 72,
			OffsetDateTime.class, 96, ZonedDateTime.class, 160, URI.class, 400);

	static {
		text(String.class, Function.identity(), Function.identity());
		number(Integer.class, JsonGenerator::writeNumber, JsonParser::getIntValue, Integer::valueOf,
				Integer::longValue);
		number(Long.class, JsonGenerator::writeNumber, JsonParser::getLongValue, Long::valueOf, Long::longValue);
		number(Short.class, JsonGenerator::writeNumber, JsonParser::getShortValue, Short::valueOf, Short::longValue);
		number(Byte.class, (json, value) -> json.writeNumber(value.shortValue()), JsonParser::getByteValue,
				Byte::valueOf, Byte::longValue);
		number(Boolean.class, JsonGenerator::writeBoolean, JsonParser::getBooleanValue, Boolean::valueOf,
				(value) -> value ? 1 : 0);
		// Some of these values, such as NaN, are not numbers in JSON.
		text(Double.class, Object::toString, Double::valueOf, Double::doubleToLongBits);
		text(Float.class, Object::toString, Float::valueOf, Float::floatToIntBits);
		text(Character.class, Object::toString, (text) -> text.charAt(0));
		text(BigDecimal.class, Object::toString, BigDecimal::new);
		text(BigInteger.class, Object::toString, BigInteger::new);
		text(UUID.class, Object::toString, UUID::fromString,
				(id) -> 31 * id.getMostSignificantBits() + id.getLeastSignificantBits());
		text(URI.class, Object::toString, URI::create);
		text(Currency.class, Currency::getCurrencyCode, Currency::getInstance);
		text(Locale.class, ValueShape::textOf, ValueShape::localeOf, (locale) -> locale.toLanguageTag().hashCode());
		text(Instant.class, Object::toString, Instant::parse,
				(time) -> 1_000_000_007 * time.getEpochSecond() + time.getNano());
		text(Duration.class, Object::toString, Duration::parse);
		text(Period.class, Object::toString, Period::parse);
		text(LocalDate.class, Object::toString, LocalDate::parse);
		text(LocalTime.class, Object::toString, LocalTime::parse);
		text(LocalDateTime.class, Object::toString, LocalDateTime::parse);
		text(OffsetTime.class, Object::toString, OffsetTime::parse);
		text(OffsetDateTime.class, Object::toString, OffsetDateTime::parse);
		text(ZonedDateTime.class, Object::toString, ZonedDateTime::parse);
		// The result of their toString can't always be parsed, as years need four digits.
		text(Year.class, (year) -> without("-01-01", year.atDay(1)), Year::parse, (year) -> year.toString().hashCode());
		text(YearMonth.class, (month) -> without("-01", month.atDay(1)), YearMonth::parse,
				(month) -> month.toString().hashCode());
		text(MonthDay.class, Object::toString, MonthDay::parse);
		text(ZoneId.class, ZoneId::getId, ZoneId::of);
		text(ZoneOffset.class, ZoneOffset::getId, ZoneOffset::of);
		text(byte[].class, Base64.getEncoder()::encodeToString, Base64.getDecoder()::decode);
	}

	private final Class<?> type;

	private final BiConsumer<JsonGenerator, Object> writer;

	private final Function<JsonParser, Object> reader;

	private final Function<Object, String> text;

	private final Function<String, Object> parser;

	/** Returns a hash that is the same in every process, on every JDK. */
	private final ToLongFunction<Object> number;

	private ValueShape(Class<?> type, BiConsumer<JsonGenerator, Object> writer, Function<JsonParser, Object> reader,
			Function<Object, String> text, Function<String, Object> parser, ToLongFunction<Object> number) {
		this.type = type;
		this.writer = writer;
		this.reader = reader;
		this.text = text;
		this.parser = parser;
		this.number = number;
	}

	private static <T> void number(Class<T> type, BiConsumer<JsonGenerator, T> writer, Function<JsonParser, T> reader,
			Function<String, T> parser, ToLongFunction<T> number) {
		KNOWN.put(type, new ValueShape(type, (json, value) -> writer.accept(json, type.cast(value)), reader::apply,
				Object::toString, parser::apply, (value) -> number.applyAsLong(type.cast(value))));
	}

	private static <T> void text(Class<T> type, Function<T, String> text, Function<String, T> parser) {
		text(type, text, parser, (value) -> text.apply(value).hashCode());
	}

	private static <T> void text(Class<T> type, Function<T, String> text, Function<String, T> parser,
			ToLongFunction<T> number) {
		KNOWN.put(type,
				new ValueShape(type, (json, value) -> json.writeString(text.apply(type.cast(value))),
						(json) -> parser.apply(json.getString()), (value) -> text.apply(type.cast(value)),
						parser::apply, (value) -> number.applyAsLong(type.cast(value))));
	}

	private static String without(String end, LocalDate date) {
		String text = date.toString();
		return text.substring(0, text.length() - end.length());
	}

	/**
	 * Returns a locale as its language tag, or as its parts if it has none: programs may
	 * create a locale such as "en_US".
	 */
	private static String textOf(Locale locale) {
		String tag = locale.toLanguageTag();
		return Locale.forLanguageTag(tag).equals(locale) ? tag
				: "%s/%s/%s".formatted(locale.getLanguage(), locale.getCountry(), locale.getVariant());
	}

	private static Locale localeOf(String text) {
		int variant = text.lastIndexOf('/');
		int country = text.lastIndexOf('/', variant - 1);
		return (variant < 0) ? Locale.forLanguageTag(text) : Locale.of(text.substring(0, country),
				text.substring(country + 1, variant), text.substring(variant + 1));
	}

	/** Returns the shape of a class, or {@code null} if its objects are not values. */
	static @Nullable ValueShape of(Class<?> type) {
		return type.isEnum() ? ofEnum(type) : KNOWN.get(type);
	}

	/**
	 * Enum constants are written by name, even if {@code toString} returns something
	 * else.
	 */
	private static ValueShape ofEnum(Class<?> type) {
		Map<String, Object> constants = new HashMap<>();
		for (Object constant : type.getEnumConstants()) {
			constants.put(((Enum<?>) constant).name(), constant);
		}
		Function<Object, String> name = (value) -> ((Enum<?>) value).name();
		Function<String, Object> constant = (text) -> {
			Object found = constants.get(text);
			if (found == null) {
				throw new ShapeException(
						"Unknown constant. If a newer version has added it, upgrade this node. If it was removed,"
								+ " restore it");
			}
			return found;
		};
		return new ValueShape(type, (json, value) -> json.writeString(name.apply(value)),
				(json) -> constant.apply(json.getString()), name, constant, (value) -> name.apply(value).hashCode());
	}

	/** All values are immutable except for byte arrays. */
	@Override
	boolean isValue() {
		return this.type != byte[].class;
	}

	@Override
	void visit(Object object, References references) {
		if (!isValue()) {
			references.meet(object);
		}
	}

	@Override
	void write(Object object, ShapeWriter out, Marks marks) {
		out.beginValue(marks);
		this.writer.accept(out.json(), object);
		out.endValue(marks);
	}

	@Override
	Object read(ShapeReader in, Marks marks, @Nullable Object existing) {
		try {
			Object value = this.reader.apply(in.json());
			in.made(marks, value);
			return value;
		}
		catch (RuntimeException ex) {
			throw unreadable(ex);
		}
	}

	/** Returns a value as the name of a JSON member. */
	String toText(Object value) {
		return this.text.apply(value);
	}

	Object fromText(String value) {
		try {
			return this.parser.apply(value);
		}
		catch (RuntimeException ex) {
			throw unreadable(ex);
		}
	}

	private ShapeException unreadable(RuntimeException failure) {
		Throwable cause = RedactedException.of(failure);
		return new ShapeException("Not a %s: %s".formatted(this.type.getSimpleName(), cause.getMessage()), cause);
	}

	@Override
	long digest(Object object, Digest digest) {
		return Digest.mix(this.number.applyAsLong(object));
	}

	@Override
	long heapBytes(Object object, HeapSize size) {
		if (object instanceof String string) {
			return HeapSize.ofText(string);
		}
		if (object instanceof byte[] bytes) {
			return HeapSize.ofArray(bytes.length);
		}
		return this.type.isEnum() ? 0 : HEAP_BYTES.getOrDefault(this.type, USUAL_HEAP_BYTES);
	}

}
