package io.omnipaxos.service;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.autoconfigure.ReplicatedState;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * Takes purchases. Each waits for a command inside its transaction, and starts a workflow
 * with a transactional step. There are also a projection and a job.
 */
@SpringBootApplication
@EnableScheduling
@RestController
class Shop {

	/** The step and the projection stay in their transactions for such a purchase. */
	static final String SLOW = "slow";

	private static final Logger logger = LoggerFactory.getLogger(Shop.class);

	private final EntityManager entities;

	private final Replicated<Stock> stock;

	private final DurableWork work;

	Shop(EntityManager entities, Replicated<Stock> stock, DurableWork work) {
		this.entities = entities;
		this.stock = stock;
		this.work = work;
	}

	public static void main(String[] args) {
		SpringApplication.run(Shop.class, args);
	}

	@PostMapping("/purchases/{id}")
	@Transactional
	void purchase(@PathVariable String id) {
		this.entities.persist(new Purchase(id));
		this.entities.flush();
		this.stock.submit(new Stock.Reserve(id)).join();
		this.work.start(id, Shipping::ship, id).join();
	}

	@GetMapping("/reserved")
	CompletableFuture<String> reserved() {
		return this.stock.read((state) -> String.join(" ", state.reserved));
	}

	/** Keeps a connection of the pool. */
	@PostMapping("/reports/{seconds}")
	@Transactional
	void report(@PathVariable int seconds) {
		this.entities.find(Purchase.class, "none");
		pause(Duration.ofSeconds(seconds));
	}

	static void pause(Duration time) {
		new CompletableFuture<>().completeOnTimeout(time, time.toMillis(), TimeUnit.MILLISECONDS).join();
	}

	private static void pauseIfSlow(String place, String purchase) {
		if (purchase.startsWith(SLOW)) {
			logger.info("{} has {}", place, purchase);
			pause(Duration.ofSeconds(3));
		}
	}

	@ReplicatedState(events = Stock.Reserved.class)
	public static class Stock {

		private final List<String> reserved = new ArrayList<>();

		public record Reserve(String purchase) implements Command<Stock, Boolean> {

			@Override
			public Boolean applyTo(Stock stock, Applied at) {
				at.publish(new Reserved(this.purchase));
				return stock.reserved.add(this.purchase);
			}

		}

		public record Reserved(String purchase) {
		}

	}

	@Component
	record Shipping(EntityManager entities) {

		@Durable
		void ship(String purchase, Steps steps) {
			steps.inTransaction().run("ship", (key) -> {
				this.entities.persist(new Shipment(purchase));
				pauseIfSlow("The step", purchase);
			});
		}

	}

	@Projection(name = "reservations")
	record Reservations(JdbcTemplate jdbc) {

		@OnEvents
		void on(Stock.Reserved event) {
			this.jdbc.update("insert into reservation values (?)", event.purchase());
			pauseIfSlow("The projection", event.purchase());
		}

	}

	@Component
	static class Job {

		private final JdbcTemplate jdbc;

		Job(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@OnLeader
		@Scheduled(fixedDelay = 1000)
		void run(ClusterLock lock) {
			this.jdbc.update("insert into job_run values (?)", lock.token());
		}

	}

	@Entity(name = "purchase")
	static class Purchase {

		@Id
		String id = "";

		Purchase() {
		}

		Purchase(String id) {
			this.id = id;
		}

	}

	@Entity(name = "shipment")
	static class Shipment {

		@Id
		String id = UUID.randomUUID().toString();

		String purchase = "";

		Shipment() {
		}

		Shipment(String purchase) {
			this.purchase = purchase;
		}

	}

}
