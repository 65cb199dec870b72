package io.omnipaxos.sample.shop;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.event.OnEvents;
import io.omnipaxos.spring.event.Projection;
import io.omnipaxos.spring.event.StartOver;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** Takes orders, and projects them to the table {@code placed}. */
@SpringBootApplication
@RestController
public class ShopApplication {

	private final Replicated<Orders> orders;

	private final ClusterLocks locks;

	ShopApplication(Replicated<Orders> orders, ClusterLocks locks) {
		this.orders = orders;
		this.locks = locks;
	}

	public static void main(String[] args) {
		SpringApplication.run(ShopApplication.class, args);
	}

	@PostMapping("/orders/{name}")
	CompletableFuture<Integer> place(@PathVariable String name) {
		return this.orders.submit(new Orders.Place(name));
	}

	@GetMapping("/orders")
	CompletableFuture<String> names() {
		return this.orders.read((state) -> String.join(" ", state.names()));
	}

	@PostMapping("/token")
	long token() throws InterruptedException {
		return this.locks.runLocked("billing", ClusterLock::token);
	}

	/** Writes rows in upper case when it starts over, so that a test sees it. */
	@Projection(name = "placed")
	static class PlacedTable {

		private final JdbcTemplate jdbc;

		PlacedTable(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@OnEvents
		void on(Orders.Placed order) {
			this.jdbc.update("insert into placed (name) values (?)", order.name());
		}

		@StartOver
		void startOver(Orders orders) {
			this.jdbc.update("delete from placed");
			orders.names().forEach((name) -> this.jdbc.update("insert into placed (name) values (upper(?))", name));
		}

	}

}
