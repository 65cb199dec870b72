package io.omnipaxos.spring.work;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;

/** The same with tenants, with commits that leave their starts to the relay. */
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
