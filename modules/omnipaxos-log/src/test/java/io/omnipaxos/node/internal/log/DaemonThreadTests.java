package io.omnipaxos.node.internal.log;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DaemonThreadTests {

	private static final ThreadLocal<String> TENANT = new InheritableThreadLocal<>();

	@Test
	void aTaskDoesNotInheritTheTenantOfItsCaller() {
		TENANT.set("shop");
		try {
			assertThat(CompletableFuture.supplyAsync(TENANT::get, DaemonThread::run)).succeedsWithin(Patience.LIMIT)
				.isNull();
		}
		finally {
			TENANT.remove();
		}
	}

}
