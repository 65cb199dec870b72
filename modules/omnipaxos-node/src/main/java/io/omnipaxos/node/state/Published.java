package io.omnipaxos.node.state;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;

/**
 * An event in its stored form.
 *
 * @param index index of the command that has published it
 * @param number number of events that the same command had published before
 * @param type name of its type
 * @param content the encoded event, which may differ between nodes
 * @param print digest of the event, which is the same on all nodes
 * @param stamp identifies its command across all logs, or zero if the cluster may have
 * had a release without stamps
 * @param original the event itself, if it can't change. It then needs no decoding, and is
 * digested on demand
 */
record Published(long index, int number, String type, byte[] content, long print, long stamp,
		@Nullable Original original) {

	Published(long index, int number, String type, byte[] content, long print, long stamp) {
		this(index, number, type, content, print, stamp, null);
	}

	@Override
	public long print() {
		return (this.original != null) ? this.original.type().print(this.original.value(), this.content) : this.print;
	}

	/** Returns its position. */
	Scheduled.Id id() {
		return new Scheduled.Id(this.index, this.number);
	}

	/** Returns its {@linkplain Event#key() key}. */
	String key() {
		String place = this.index + "-" + this.number;
		return (this.stamp != 0) ? place + "-" + HexFormat.of().toHexDigits(this.stamp) : place;
	}

	/** Returns it without its content, and with the same digest. */
	Published blank() {
		return new Published(this.index, this.number, this.type, new byte[0], print(), this.stamp);
	}

	/** Returns what is kept after it is dropped. */
	Published withoutContent() {
		return new Published(this.index, this.number, this.type, new byte[0], 0, this.stamp);
	}

	/**
	 * Writes it without its stamp, because releases without stamps have to read it as
	 * well.
	 */
	void writeTo(JsonGenerator json) {
		json.writeStartArray();
		json.writeNumber(this.index);
		json.writeNumber(this.number);
		json.writeString(this.type);
		json.writeString(new String(this.content, StandardCharsets.UTF_8));
		json.writeNumber(print());
		json.writeEndArray();
	}

	/**
	 * Reads the rest of the array that {@link #writeTo} has written.
	 * @param stamps stamps by the indexes of the commands
	 */
	static Published read(JsonParser json, Map<Long, Long> stamps) {
		long index = json.nextLongValue(0);
		int number = json.nextIntValue(0);
		// Shares the names of types, because there are few types and many events.
		String type = StateImage.text(json).intern();
		byte[] content = StateImage.text(json).getBytes(StandardCharsets.UTF_8);
		Published event = new Published(index, number, type, content, json.nextLongValue(0),
				stamps.getOrDefault(index, 0L));
		json.nextToken();
		return event;
	}

	/** Returns a digest. */
	long digest() {
		return Scheduled.mixed(Scheduled.mixed(this.index * 31 + this.number) + print());
	}

	@Override
	public String toString() {
		return "event %s-%s, a '%s'".formatted(this.index, this.number, this.type);
	}

	record Original(NamedType<Object> type, Object value) {
	}

}
