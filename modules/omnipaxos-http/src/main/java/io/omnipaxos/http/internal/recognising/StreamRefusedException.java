package io.omnipaxos.http.internal.recognising;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

import io.omnipaxos.support.internal.text.ForeignText;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A peer stream is refused or closed. The other side gets the reason as problem details
 * (RFC 9457).
 */
public class StreamRefusedException extends Exception {

	private static final long serialVersionUID = 1L;

	private static final JsonMapper JSON = JsonMapper.shared();

	/**
	 * Maximum number of characters to use from an answer that is not a refusal by a node.
	 */
	private static final int MAX_WORDS = 200;

	private final int status;

	private final String action;

	/**
	 * Creates an exception whose content is sent to the other side.
	 * @param status HTTP status of the answer
	 * @param reason what is wrong, including the values that the other side has sent
	 * @param action how to fix it
	 */
	public StreamRefusedException(int status, String reason, String action) {
		super(ForeignText.of(reason));
		this.status = status;
		this.action = action;
	}

	/** Returns the refusal that caused a failure, or {@code null} if there is none. */
	public static @Nullable StreamRefusedException in(@Nullable Throwable failure) {
		return Causes.find(StreamRefusedException.class, failure);
	}

	public int status() {
		return this.status;
	}

	public String reason() {
		return String.valueOf(getMessage());
	}

	public String action() {
		return this.action;
	}

	/** Returns the reason and the action without a final full stop. */
	public String describe() {
		return describe(reason(), this.action);
	}

	/**
	 * Returns the content of an answer as text, which is a sentence if it is a refusal.
	 */
	public static String describe(String body) {
		return ForeignText.of(read(body));
	}

	private static String read(String body) {
		try {
			JsonNode problem = JSON.readTree(body);
			JsonNode reason = problem.path("detail");
			JsonNode action = problem.path("action");
			return (reason.isString() && action.isString()) ? describe(reason.stringValue(), action.stringValue())
					: body;
		}
		catch (JacksonException ex) {
			// The answer is of another kind, for example an HTML page of a proxy, so only
			// its text is used.
			String words = body.replaceAll("<[^>]*>|\\s|\\p{Cntrl}", " ").replaceAll(" +", " ").strip();
			return words.substring(0, Math.min(words.length(), MAX_WORDS));
		}
	}

	private static String describe(String reason, String action) {
		String text = "%s. %s".formatted(reason, action);
		return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
	}

	/** Returns the headers of the answer. */
	public Map<String, String> headers() {
		Map<String, String> headers = new LinkedHashMap<>();
		headers.put("Content-Type", "application/problem+json");
		if (this.status == 503) {
			headers.put("Retry-After", "1");
		}
		if (this.status == 405) {
			headers.put("Allow", "GET, POST");
		}
		return headers;
	}

	/** Returns the body of the answer. */
	public byte[] body() {
		Map<String, Object> problem = new LinkedHashMap<>();
		problem.put("title", "Peer stream refused");
		problem.put("status", this.status);
		problem.put("detail", reason());
		problem.put("action", this.action);
		return JSON.writeValueAsString(problem).getBytes(StandardCharsets.UTF_8);
	}

}
