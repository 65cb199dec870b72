package io.omnipaxos.cache;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.cache.JobTests.Titles;
import io.omnipaxos.work.DurableWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.annotation.EnableTransactionManagement;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The advice for transactions comes first, so an evicting call ends before its commit.
 */
@Tag("full")
@OmniPaxosTest(classes = JobInOuterTransactionTests.Application.class)
class JobInOuterTransactionTests {

	@Test
	void aWorkflowDoesNotWaitForACallThatHasEnded(TestCluster cluster) {
		cluster.running().forEach((node) -> cluster.bean(node, Titles.class).get("book", "old"));

		cluster.bean(1, Titles.class).change("book", "titles.review", () -> {
		});

		assertThat(cluster.bean(1, DurableWork.class).result("book", String.class)).succeedsWithin(JobTests.SOON)
			.isEqualTo("new");
	}

	@EnableTransactionManagement(order = 0)
	static class Application extends JobTests.Beans {

	}

}
