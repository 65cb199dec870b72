package io.omnipaxos.work.internal.client;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.WorkCluster;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.state.UserCommand.Start;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.omnipaxos.work.WorkCluster.answer;
import static io.omnipaxos.work.WorkCluster.patiently;
import static org.assertj.core.api.Assertions.assertThat;

/** The row of a start may outlast its job in the table. */
class EndedJobsTests {

	@Test
	@Tag("full")
	void aRelayDoesNotStartAJobAgainThatWasForgotten() {
		Mails mails = new Mails(new ConcurrentLinkedQueue<>());
		try (WorkCluster cluster = new WorkCluster(mails)) {
			IntStream.range(0, 3).forEach((node) -> cluster.runner(node).retention(Duration.ofDays(1), 100));
			String id = JobIds.next();
			String row = Values.DEFAULT.write(Start.class, new Start(id, "send", "\"ann\"", null));
			answer(cluster.runner(0).startCommitted(row));
			answer(cluster.work(1).result(id, Void.class));
			Stream.generate(() -> cluster.work(0).enqueue("send", "bob"))
				.limit(200)
				.toList()
				.forEach(WorkCluster::answer);
			patiently().until(() -> answer(cluster.work(1).status(id)).isEmpty());

			answer(cluster.runner(1).startCommitted(row));
			assertThat(answer(cluster.work(1).status(id))).isEmpty();
			assertThat(mails.sent()).containsOnlyOnce("ann");
		}
	}

	@Test
	void onlyTheLatestGeneratedIdsAreKept() {
		EndedJobs jobs = new EndedJobs();
		List<String> ids = IntStream.rangeClosed(0, 2 * EndedJobs.KEPT).mapToObj("job~%036d"::formatted).toList();
		ids.forEach(jobs::add);
		jobs.add("order-17");

		assertThat(ids.subList(EndedJobs.KEPT, ids.size())).allMatch(jobs::contains);
		assertThat(List.of(ids.get(0), "order-17", JobIds.next())).noneMatch(jobs::contains);
	}

	record Mails(Queue<String> sent) {

		@Durable(name = "send")
		void send(String to) {
			this.sent.add(to);
		}

	}

}
