package com.example.bookshop;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;
import io.omnipaxos.spring.internal.tables.NodeTables;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Starts the shop of the manual, or its next release with the profile "second". */
@SpringBootApplication
public class Releases {

	public static void main(String[] args) {
		SpringApplication.run(Releases.class, args);
	}

	@Bean
	@Profile("second")
	static BeanDefinitionRegistryPostProcessor withoutTheFirstVersion() {
		return (beans) -> beans.removeBeanDefinition("shopTables");
	}

	/** Also gives each customer a plan. It can hang at an entry, to be killed there. */
	@Profile("second")
	@Projection(name = "shop", tables = { "customer", "item", "outcome" }, version = 2)
	static class SecondVersion {

		private final ShopTables first;

		private final JdbcClient jdbc;

		private final long hangAt;

		SecondVersion(Customers customers, Items items, Outcomes outcomes, JdbcClient jdbc,
				@Value("${hang-at:-1}") long hangAt) {
			this.first = new ShopTables(customers, items, outcomes);
			this.jdbc = jdbc;
			this.hangAt = hangAt;
		}

		@OnEvents
		void on(Event<Request> event) {
			if (event.index() == this.hangAt) {
				System.out.println("The projection hangs");
				new CompletableFuture<Void>().join();
			}
			this.first.on(event.value());
			this.first.customers().flush();
			this.jdbc.sql("UPDATE customer SET plan = 'trial' WHERE id = ?").param(event.value().id()).update();
		}

		@StartOver
		void empty() {
			this.first.empty();
		}

	}

	/** Stands in for Actuator, which every application of this module would start. */
	@RestController
	record Operations(OmniPaxosNode node, ReplicatedLog<Request> log, NodeTables tables, JdbcClient jdbc) {

		@GetMapping("/health")
		String health() {
			HealthReason reason = this.tables.reason(this.log);
			return (reason != null) ? reason.code().name() : "UP";
		}

		@GetMapping("/comparison")
		CompletableFuture<String> compare() {
			return this.tables.compare().exceptionally(Throwable::getMessage);
		}

		@GetMapping("/leader")
		long leader() {
			return this.log.leader().orElseThrow().value();
		}

		@PostMapping("/members/{pid}")
		CompletableFuture<String> add(@PathVariable long pid) {
			return this.node.changeMembers(MemberChange.adding(pid), Duration.ofMinutes(1)).thenApply(String::valueOf);
		}

		@GetMapping("/plans")
		String plans() {
			return this.jdbc.sql("SELECT DISTINCT plan FROM customer").query().singleColumn().toString();
		}

	}

}
