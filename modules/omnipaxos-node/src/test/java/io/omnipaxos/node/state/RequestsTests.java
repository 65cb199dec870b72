package io.omnipaxos.node.state;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.omnipaxos.node.state.Requests.Request;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RequestsTests {

	private final Random random = new Random(11);

	private final Requests requests = new Requests();

	/** The content of a map in the order of its entries. */
	private final Map<String, Request> expected = new LinkedHashMap<>();

	@Test
	@Tag("full")
	void requestsAreFoundUntilTheyAreRemoved() {
		for (int i = 0; i < 50_000; i++) {
			if (this.random.nextInt(5) < ((i % 20_000 < 10_000) ? 4 : 2) || this.expected.isEmpty()) {
				add("request %s %s".formatted("x".repeat(this.random.nextInt(30)), i));
			}
			else {
				String oldest = this.expected.keySet().iterator().next();
				this.expected.remove(oldest);
				this.requests.removeOldest();
				assertThat(this.requests.get(oldest)).isNull();
			}
			assertThat(this.requests.size()).isEqualTo(this.expected.size());
		}

		this.expected.forEach((id, request) -> assertThat(this.requests.get(id)).isEqualTo(request));
		assertThat(shown(this.requests.capture())).containsExactlyEntriesOf(this.expected);
	}

	@Test
	void whatWasCapturedStaysAsItWas() {
		for (int i = 0; i < 1500; i++) {
			add("request " + i);
		}
		Requests.Captured captured = this.requests.capture();
		Map<String, Request> before = new LinkedHashMap<>(this.expected);

		for (int i = 1500; i < 4000; i++) {
			add("request " + i);
			this.requests.replace(i - 1400, Answers.DROPPED);
		}
		for (int i = 0; i < 2000; i++) {
			this.requests.removeOldest();
		}

		assertThat(shown(captured)).containsExactlyEntriesOf(before);
		assertThat(this.requests.get("request 2599")).extracting(Request::answer).isEqualTo(Answers.DROPPED);
		assertThat(this.requests.get("request 2600")).isEqualTo(this.expected.get("request 2600"));
	}

	private void add(String id) {
		Answer answer = switch (this.random.nextInt(3)) {
			case 0 -> Answer.Given.NOTHING;
			case 1 -> new Answer.Given(this.random.nextLong());
			default -> new Answer.Stored("\"text\"");
		};
		Request request = new Request(this.random.nextLong(), new CommandParts(List.of("a"), this.random.nextLong()),
				"command", answer);
		this.expected.put(id, request);
		this.requests.add(id, request);
	}

	private static Map<String, Request> shown(Requests.Captured captured) {
		Map<String, Request> shown = new LinkedHashMap<>();
		captured.forEach(shown::put);
		return shown;
	}

}
