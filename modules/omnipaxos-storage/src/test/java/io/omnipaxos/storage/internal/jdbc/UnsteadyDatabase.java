package io.omnipaxos.storage.internal.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.omnipaxos.node.Appended;
import io.omnipaxos.storage.LoneNode;
import io.omnipaxos.test.internal.Patience;

import static org.assertj.core.api.Assertions.assertThat;

/** A database that repeatedly ends the sessions of a node. */
final class UnsteadyDatabase {

	private static final int ROUNDS = 20;

	private static final int APPENDS = 30;

	private UnsteadyDatabase() {
	}

	/**
	 * Checks that a node recovers automatically, and that all entries are decided once
	 * and in order.
	 * @param start starts the node
	 * @param endSessions ends its sessions, and returns how many there were
	 */
	static void isOvercomeBy(Supplier<LoneNode> start, LongSupplier endSessions) {
		List<String> texts = IntStream.range(0, ROUNDS * APPENDS).mapToObj(Integer::toString).toList();
		try (LoneNode node = start.get()) {
			List<CompletableFuture<Appended>> answers = new ArrayList<>();
			long ended = 0;
			for (int round = 0; round < ROUNDS; round++) {
				for (String text : texts.subList(round * APPENDS, (round + 1) * APPENDS)) {
					answers.add(node.log().append(text));
				}
				ended += endSessions.getAsLong();
				assertThat(answers.get(round * APPENDS)).succeedsWithin(Patience.LIMIT);
			}
			for (int index = 0; index < answers.size(); index++) {
				assertThat(answers.get(index)).succeedsWithin(Patience.LIMIT).isEqualTo(new Appended(index));
			}
			assertThat(node.decided()).isEqualTo(texts);
			assertThat(ended).isGreaterThanOrEqualTo(ROUNDS);
		}
		try (LoneNode node = start.get()) {
			assertThat(node.log().readBarrier()).succeedsWithin(Patience.LIMIT);
			assertThat(node.decided()).isEqualTo(texts);
		}
	}

}
