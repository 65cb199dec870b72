package io.omnipaxos.node.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * Returns a digest that is equal for equal commands, even if versions write the
 * components in another order. The order of keys is ignored as well. Every node writes
 * the elements of a set in the same order, and the order of a list matters.
 */
final class RequestPrint {

	/** No text starts with this. */
	private static final String NULL = "~";

	private static final ThreadLocal<MessageDigest> SHA_256 = ThreadLocal.withInitial(RequestPrint::sha256);

	private final JsonParser json;

	private RequestPrint(JsonParser json) {
		this.json = json;
	}

	/**
	 * Returns the digest.
	 * @param command name of the command's type
	 * @param content the command as JSON, without absent components, because a version
	 * does not write components that it does not know
	 */
	static long of(String command, byte[] content) {
		try (JsonParser json = StateImage.JSON.createParser(ObjectReadContext.empty(), content)) {
			json.nextToken();
			return of(text(command) + new RequestPrint(json).value());
		}
	}

	/** Returns the digest of a command in its normal form. */
	static long of(String canonical) {
		return ByteBuffer.wrap(SHA_256.get().digest(canonical.getBytes(StandardCharsets.UTF_8))).getLong();
	}

	static MessageDigest sha256() {
		try {
			return MessageDigest.getInstance("SHA-256");
		}
		catch (NoSuchAlgorithmException ex) {
			throw new IllegalStateException("Every JDK has SHA-256", ex);
		}
	}

	/** Returns the current value of the parser in its normal form. */
	private String value() {
		JsonToken token = this.json.currentToken();
		if (token == JsonToken.START_OBJECT) {
			return members();
		}
		if (token == JsonToken.START_ARRAY) {
			return elements();
		}
		return (token == JsonToken.VALUE_NULL) ? NULL : text(this.json.getString());
	}

	private String members() {
		List<String> members = new ArrayList<>();
		while (this.json.nextToken() == JsonToken.PROPERTY_NAME) {
			String name = this.json.currentName();
			this.json.nextToken();
			members.add(text(name) + value());
		}
		Collections.sort(members);
		return "{" + String.join("", members) + "}";
	}

	private String elements() {
		StringBuilder elements = new StringBuilder("[");
		while (this.json.nextToken() != JsonToken.END_ARRAY) {
			elements.append(value()).append(',');
		}
		return elements.append(']').toString();
	}

	/** Includes the length, so that the text can't be confused with something else. */
	private static String text(String text) {
		return text.length() + ":" + text;
	}

}
