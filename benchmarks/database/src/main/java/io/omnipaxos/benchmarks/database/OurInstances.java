package io.omnipaxos.benchmarks.database;

import java.util.Collections;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.stream.IntStream;

import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;

/** An application in the mode {@code database}, with the library's default settings. */
@EnableCaching
@EnableAutoConfiguration
@Import(OurInstances.Methods.class)
record OurInstances(DurableWork work) implements Workflows, JobQueue {

	static ConfigurableApplicationContext start(String url, Board board, OptionalInt concurrency) {
		SpringApplicationBuilder builder = builder(OurInstances.class, url);
		concurrency.ifPresent((jobs) -> builder.properties("omnipaxos.work.concurrency=" + jobs));
		return builder.properties("spring.datasource.hikari.maximum-pool-size=" + Library.CONNECTIONS)
			.initializers((context) -> context.getBeanFactory().registerSingleton("board", board))
			.run();
	}

	static SpringApplicationBuilder builder(Class<?> application, String url) {
		return new SpringApplicationBuilder(application).properties("spring.application.name=benchmark",
				"spring.main.banner-mode=off", "logging.level.root=warn", "server.port=-1",
				"spring.datasource.url=" + url, "spring.cache.caffeine.spec=maximumSize=10000,expireAfterWrite=10m",
				"omnipaxos.cluster.discovery=database", "omnipaxos.storage.jdbc.initialize-schema=always");
	}

	@Override
	public void run(int steps) {
		String id = UUID.randomUUID().toString();
		this.work.start(id, Methods::workflow, steps).join();
		this.work.result(id, Integer.class).join();
	}

	@Override
	public void enqueue(Job job) {
		(job.isUrgent() ? this.work.enqueue(Methods::urgentJob, job) : this.work.enqueue(Methods::shortJob, job)).join();
	}

	@Override
	public void enqueueShort(int count) {
		this.work.enqueueAll(Methods::shortJob, Collections.nCopies(count, Job.SHORT)).join();
	}

	record Methods(Board board) {

		@Durable(name = "workflow")
		Integer workflow(Integer count, Steps steps) {
			IntStream.range(0, count).forEach((step) -> steps.run("step " + step, Integer.class, (key) -> 1));
			return count;
		}

		@Durable(name = "short")
		void shortJob(Job job) {
			this.board.run(job);
		}

		@Durable(name = "urgent")
		void urgentJob(Job job) {
			this.board.run(job);
		}

	}

}
