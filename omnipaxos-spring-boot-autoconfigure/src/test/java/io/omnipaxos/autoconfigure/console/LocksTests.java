package io.omnipaxos.autoconfigure.console;

import java.time.Instant;
import java.util.List;
import java.util.UUID;

import io.omnipaxos.node.internal.inspect.HeldLocks.Held;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class LocksTests {

	private static final List<Held> HELD = List.of(new Held("customer/ann", 3, false, Instant.EPOCH),
			new Held("OnLeader/billing", 5, false, Instant.EPOCH),
			new Held("work/2/7/" + new UUID(0, 0), 5, false, Instant.EPOCH));

	@Test
	void aHolderIsNamedByItsWorkerAndKeysOfUsersOnlyOnRequest() {
		assertThat(Locks.of(HELD, (node) -> "shop-" + node.value(), false).rows())
			.extracting(Locks.Row::name, Locks.Row::instance)
			.containsExactly(tuple("billing", "shop-7"), tuple(null, null));
		assertThat(Locks.of(HELD, Object::toString, true).rows()).map(Locks.Row::name).contains("customer/ann");
	}

}
