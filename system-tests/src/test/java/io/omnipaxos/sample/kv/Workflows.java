package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Load on durable methods: a client that starts one workflow of chains after the other.
 */
final class Workflows implements AutoCloseable {

	private static final Duration PAUSE = Duration.ofMillis(300);

	private static final Duration PATIENCE = Duration.ofMinutes(2);

	private final Supplier<KvClient> service;

	private final String name;

	private final CompletableFuture<List<String>> started;

	private volatile boolean closed;

	Workflows(Supplier<KvClient> service, String name) {
		this.service = service;
		this.name = name;
		this.started = CompletableFuture.supplyAsync(this::start, (client) -> new Thread(client, name).start());
	}

	/** Returns the IDs of the confirmed starts. Any other is repeated. */
	private List<String> start() {
		List<String> confirmed = new ArrayList<>();
		while (!this.closed) {
			String id = "%s-%d".formatted(this.name, confirmed.size());
			if (starts(id)) {
				confirmed.add(id);
			}
			Pause.of(PAUSE);
		}
		return confirmed;
	}

	private boolean starts(String id) {
		try {
			return this.service.get().post("chains/" + id).isOk();
		}
		catch (IOException ex) {
			return false;
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.started.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join();
	}

	/**
	 * Checks that each workflow ends, and that no step was given a result that did not
	 * count.
	 * @param output returns what all instances have printed
	 * @return numbers of workflows, and of steps that ran again
	 */
	String check(Supplier<String> output) {
		assertThat(this.started.join()).isNotEmpty();
		Map<String, String> results = this.started.join().stream().collect(Collectors.toMap((id) -> id, this::result));
		List<String> given = Pattern.compile("Chain: (\\S+)")
			.matcher(output.get())
			.results()
			.map((line) -> line.group(1) + "/")
			.filter((chain) -> results.containsKey(idOf(chain)))
			.toList();
		assertThat(given).isNotEmpty().allSatisfy((chain) -> assertThat(results.get(idOf(chain))).startsWith(chain));
		return "%d workflows, %d interrupted steps".formatted(results.size(),
				given.size() - given.stream().distinct().count());
	}

	private String result(String id) {
		return await("the result of " + id).atMost(PATIENCE)
			.pollDelay(Duration.ZERO)
			.ignoreExceptionsInstanceOf(IOException.class)
			.until(() -> this.service.get().get("chains/" + id), KvClient.Answer::isOk)
			.text("chain");
	}

	private static String idOf(String chain) {
		return chain.substring(0, chain.indexOf('/'));
	}

}
