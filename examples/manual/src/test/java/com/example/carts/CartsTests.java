package com.example.carts;

import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.boot.test.OmniPaxosTest;
import io.omnipaxos.boot.test.TestCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/** Each node has its own database here, which shows where the job has run. */
@Tag("full")
@OmniPaxosTest(nodes = 2, properties = "spring.sql.init.schema-locations=classpath:com/example/carts/schema.sql")
class CartsTests {

	@Test
	void aJobThatIsDueOnEveryNodeRunsOnOne(TestCluster cluster) {
		List<Integer> left = new ArrayList<>();
		for (long node : cluster.running()) {
			JdbcClient jdbc = cluster.bean(node, JdbcClient.class);
			jdbc.sql("INSERT INTO cart VALUES (TIMESTAMP '2020-01-01 00:00:00')").update();

			cluster.bean(node, ScheduledTaskHolder.class)
				.getScheduledTasks()
				.forEach((task) -> task.getTask().getRunnable().run());

			left.add(jdbc.sql("SELECT COUNT(*) FROM cart").query(Integer.class).single());
		}
		assertThat(left).containsExactlyInAnyOrder(0, 1);
	}

}
