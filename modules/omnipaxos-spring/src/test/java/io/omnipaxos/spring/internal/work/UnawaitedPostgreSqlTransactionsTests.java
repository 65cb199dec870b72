package io.omnipaxos.spring.internal.work;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The same in PostgreSQL, with commits that don't wait for the cluster. */
@Tag("long")
class UnawaitedPostgreSqlTransactionsTests extends PostgreSqlTransactionsTests {

	@Override
	boolean awaitsStarts() {
		return false;
	}

	@BeforeEach
	void letTheRelayBegin() {
		awaitRelay();
	}

}
