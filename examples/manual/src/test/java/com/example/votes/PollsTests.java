package com.example.votes;

import java.time.Duration;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.WorkStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

@Tag("full")
@OmniPaxosTest(nodes = 1)
class PollsTests {

	@Test
	void aPollCountsTheVotesWhenItCloses(TestCluster cluster) {
		cluster.replicated(1, Votes.class).submit(new Votes.Vote("tea")).join();
		Polls polls = cluster.bean(1, Polls.class);
		polls.open("lunch").join();

		await().atMost(Duration.ofSeconds(60)).until(() -> {
			cluster.pass(Duration.ofSeconds(10));
			return cluster.bean(1, DurableWork.class)
				.status("lunch")
				.join()
				.orElseThrow()
				.state() == WorkStatus.State.DONE;
		});

		assertThat(polls.result("lunch").join()).isEqualTo("{tea=1}");
	}

}
