package io.omnipaxos.autoconfigure.stream;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;
import org.springframework.util.Assert;

/**
 * Writes server-sent events.
 *
 * @param json writes a value with the mapper of the application, in a view of Jackson if
 * there is one
 */
record EventFormat(BiFunction<Object, @Nullable Class<?>, byte[]> json) {

	static final byte[] NOTHING = new byte[0];

	/** A browser takes an empty ID for none, so the start of a log needs a name. */
	static final String START = "start";

	private static final byte[] DATA = bytes("\ndata: ");

	/** Each line of the value gets the prefix, so that no value can forge a field. */
	byte[] event(String name, Object value, @Nullable Class<?> jsonView, String position) {
		byte[] data = (value instanceof String text) ? bytes(text) : this.json.apply(value, jsonView);
		ByteArrayOutputStream event = new ByteArrayOutputStream(data.length + 128);
		event.writeBytes(bytes("event:" + name));
		int begin = 0;
		for (int i = 0; i <= data.length; i++) {
			if (i == data.length || data[i] == '\n' || data[i] == '\r') {
				if (i == data.length || data[i] == '\r' || i == 0 || data[i - 1] != '\r') {
					event.writeBytes(DATA);
					event.write(data, begin, i - begin);
				}
				begin = i + 1;
			}
		}
		event.writeBytes(bytes("\nid:" + position + "\n\n"));
		return event.toByteArray();
	}

	/**
	 * Returns the hints that make Spring write a value in a view.
	 * @param key key of that hint
	 * @param understood whether the writer knows that key. Otherwise, it would show what
	 * the view hides
	 */
	static Map<String, Object> hints(@Nullable Class<?> jsonView, String key, boolean understood) {
		if (jsonView == null) {
			return Map.of();
		}
		Assert.state(understood,
				"A ChangeStream only applies @JsonView with Jackson 3. Hide the fields with map() instead");
		return Map.of(key, jsonView);
	}

	static byte[] gap(long index, String position) {
		return bytes("event:gap\ndata: {\"index\":" + index + "}\nid:" + position + "\n\n");
	}

	/**
	 * Returns a block that is no event for the client.
	 * @param position where the client is to resume, if its last event does not say that
	 */
	static byte[] comment(String text, @Nullable String position) {
		String id = (position == null) ? "" : "id:" + (position.isEmpty() ? START : position) + "\n";
		return bytes(":" + text + "\n" + id + "\n");
	}

	private static byte[] bytes(String text) {
		return text.getBytes(StandardCharsets.UTF_8);
	}

}
