package io.omnipaxos.spring.internal.work;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The same with tenants, with commits that don't wait for the cluster. */
@Tag("full")
class UnawaitedTenantTransactionsTests extends TenantTransactionsTests {

	@Override
	boolean awaitsStarts() {
		return false;
	}

	@BeforeEach
	void letTheRelayBegin() {
		awaitRelay();
	}

}
