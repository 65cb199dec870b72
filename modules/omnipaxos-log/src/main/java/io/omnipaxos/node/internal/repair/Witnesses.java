package io.omnipaxos.node.internal.repair;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;

import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Asks the other voters whether they can do without this node, and answers theirs. Each
 * catches up and scrubs its storage once for a round, and is asked until it has. Nodes
 * without repair do not answer.
 */
final class Witnesses {

	private static final String TOPIC = "repair";

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	private static final JsonMapper JSON = JsonMapper.shared();

	private final OmniPaxosNode node;

	private final Scrub scrub;

	private final Supplier<Stage> stage;

	/** The latest round of each node that has asked. */
	private final Map<NodeId, Round> rounds = new ConcurrentHashMap<>();

	Witnesses(OmniPaxosNode node, Scrub scrub, Supplier<Stage> stage) {
		this.node = node;
		this.scrub = scrub;
		this.stage = stage;
	}

	void answerPeers() {
		this.node.exchange()
			.answer(TOPIC, (from, question) -> CompletableFuture
				.completedFuture(JSON.writeValueAsBytes(report(from, JSON.readValue(question, Long.class)))));
	}

	private Report report(NodeId from, long number) {
		Round round = this.rounds.compute(from,
				(peer, known) -> (known != null && known.number() == number) ? known : new Round(number, examine()));
		boolean done = round.problem().isDone();
		String problem = round.problem()
			.getNow(Optional.empty())
			.orElse(Logs.votesInAll(this.node) ? null : "has no vote");
		return new Report(done, problem, Logs.trimmed(this.node).orElse(null), this.stage.get());
	}

	private CompletableFuture<Optional<String>> examine() {
		return Logs.caughtUp(this.node)
			.thenComposeAsync((none) -> this.scrub.request(), DaemonThread::run)
			.thenApply((result) -> switch (result.outcome()) {
				case CLEAN -> Optional.<String>empty();
				case DAMAGED -> Optional.of("is damaged too");
				case FAILED -> Optional.of("can't read its storage");
			})
			.exceptionally((failure) -> Optional.of("has not caught up"));
	}

	/** Returns the reports of the voters that answer in time. */
	Map<NodeId, Report> ask(Collection<NodeId> voters, long round) {
		Map<NodeId, Report> reports = new ConcurrentSkipListMap<>();
		CompletableFuture
			.allOf(voters.stream()
				.map((voter) -> this.node.exchange()
					.ask(voter, TOPIC, JSON.writeValueAsBytes(round), PATIENCE)
					.handle((answer, silence) -> (answer != null)
							? reports.put(voter, JSON.readValue(answer, Report.class)) : null))
				.toArray(CompletableFuture<?>[]::new))
			.join();
		return reports;
	}

	/** How far the repair of a node has come. */
	enum Stage {

		NONE,

		/** It is damaged, and only needs the consent of the others. */
		WANTED,

		/** It is giving up its storage, or has not got its vote back. */
		UNDER_WAY

	}

	/**
	 * The answer of a voter.
	 *
	 * @param done whether its scrub for this round has ended
	 * @param problem continues its name with why it does not count, or is {@code null}
	 * @param trimmed a log that it has trimmed, or {@code null}
	 */
	record Report(boolean done, @Nullable String problem, @Nullable String trimmed, Stage stage) {
	}

	private record Round(long number, CompletableFuture<Optional<String>> problem) {
	}

}
