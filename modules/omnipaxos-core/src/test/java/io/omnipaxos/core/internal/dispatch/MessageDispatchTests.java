package io.omnipaxos.core.internal.dispatch;

import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.omnipaxos.core.SingleReplica;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.ClusterConfig;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MessageDispatchTests {

	/** A replica fails if it receives a message without a rule or a handler. */
	@Test
	void everyKindOfMessageIsCheckedAndHandled() {
		SingleReplica node = new SingleReplica(ClusterConfig.of(1, 1, 2, 3));
		AbsurdMessages messages = new AbsurdMessages(new SplittableRandom(1), node.replica());
		Set<Class<?>> taken = new HashSet<>();
		for (int i = 0; i < 10_000; i++) {
			Envelope envelope = messages.next();
			if (envelope != null) {
				node.replica().onMessage(envelope);
				node.settle();
				taken.add(envelope.message().getClass());
			}
		}

		assertThat(taken).containsExactlyInAnyOrderElementsOf(leaves(Message.class).toList());
	}

	private static Stream<Class<? extends Message>> leaves(Class<? extends Message> type) {
		return type.isSealed() ? Arrays.stream(type.getPermittedSubclasses())
			.flatMap((permitted) -> leaves(permitted.asSubclass(Message.class))) : Stream.of(type);
	}

}
