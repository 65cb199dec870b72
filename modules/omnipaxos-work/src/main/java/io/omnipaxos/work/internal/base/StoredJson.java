package io.omnipaxos.work.internal.base;

import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A stored argument, result, answer or message. Whitespace around its JSON tells how to
 * read it, because every JSON parser skips that. This format is released.
 *
 * @param mapper what has written it
 * @param needsType whether it is a result that the type of its step would not restore
 * @param json the value
 */
public record StoredJson(Mapper mapper, boolean needsType, String json) {

	private static final String NEEDS_TYPE = "\r";

	/** Stands for the result of a step that has run, if that could not be written. */
	public static final String UNSTORABLE = "null" + NEEDS_TYPE;

	/** Tabs after a number tell its class. */
	private static final Pattern NUMBER_CLASS = Pattern.compile("(?<=\\d)\\t+");

	public static StoredJson parse(String text) {
		Mapper mapper = Stream.of(Mapper.values())
			.filter((one) -> text.startsWith(one.prefix))
			.findFirst()
			.orElseThrow();
		boolean needsType = text.endsWith(NEEDS_TYPE);
		return new StoredJson(mapper, needsType,
				text.substring(mapper.prefix.length(), text.length() - (needsType ? NEEDS_TYPE.length() : 0)));
	}

	/** Returns an array of stored values. It needs the mapper that one of them needs. */
	static StoredJson array(List<String> elements) {
		Mapper mapper = elements.stream()
			.map((element) -> parse(element).mapper)
			.min(Comparator.naturalOrder())
			.orElse(Mapper.PLAIN);
		return new StoredJson(mapper, false, "[" + String.join(",", elements) + "]");
	}

	StoredJson needingType() {
		return new StoredJson(this.mapper, true, this.json);
	}

	public StoredJson withoutClassesOfNumbers() {
		return new StoredJson(this.mapper, this.needsType, NUMBER_CLASS.matcher(this.json).replaceAll(""));
	}

	/** Returns the JSON of a string or a number without quotes and whitespace. */
	String scalar() {
		return this.json.strip().replace("\"", "");
	}

	/** Returns the stored form. */
	public String text() {
		return this.mapper.prefix + this.json + (this.needsType ? NEEDS_TYPE : "");
	}

	/** What has written a value. The first one counts where an array has several. */
	public enum Mapper {

		/** The mapper of the application. */
		APPLICATION("\t"),

		/**
		 * The default mapper, with final fields and exact timestamps. Release 0.0.7 takes
		 * it for the next one.
		 */
		THOROUGH(" \n"),

		/** The default mapper, where it says that constants of enums have their names. */
		BY_NAME(" "),

		/** The default mapper. */
		PLAIN("");

		private final String prefix;

		Mapper(String prefix) {
			this.prefix = prefix;
		}

	}

}
