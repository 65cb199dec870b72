package io.omnipaxos.sample.kv.stock;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.sample.kv.JsonBody;
import io.omnipaxos.sample.kv.KeyValueProperties;
import org.jspecify.annotations.Nullable;

import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;

/**
 * The inventory over HTTP, at any node. A client without an answer repeats its request
 * with the same {@code Idempotency-Key}, at this or another node. The request is executed
 * once, and gets the first answer again.
 */
@RestController
@RequestMapping("/stock/{sku}")
class StockController {

	private final Replicated<Inventory> inventory;

	private final Sales sales;

	private final JsonBody json;

	private final KeyValueProperties properties;

	StockController(Replicated<Inventory> inventory, Sales sales, JsonBody json, KeyValueProperties properties) {
		this.inventory = inventory;
		this.sales = sales;
		this.json = json;
		this.properties = properties;
	}

	@PutMapping
	CompletableFuture<Stock> set(@PathVariable String sku, InputStream body,
			@RequestHeader(name = "Idempotency-Key", required = false) @Nullable String key) throws IOException {
		int left = this.json.read(body, Integer.class, "a whole number");
		return submit(key, () -> new SetStock(sku, left));
	}

	@PostMapping("/reservations")
	CompletableFuture<Reservation> reserve(@PathVariable String sku, InputStream body,
			@RequestHeader(name = "Idempotency-Key", required = false) @Nullable String key) throws IOException {
		Wanted wanted = this.json.read(body, Wanted.class, "like {\"quantity\":2}");
		Integer seconds = wanted.seconds();
		return submit(key, () -> (seconds != null) ? new Hold(sku, wanted.quantity(), seconds)
				: new Reserve(sku, wanted.quantity()));
	}

	@PostMapping("/sales")
	CompletableFuture<Reservation> sell(@PathVariable String sku, InputStream body,
			@RequestHeader(name = "Idempotency-Key", required = false) @Nullable String key) throws IOException {
		Wanted wanted = this.json.read(body, Wanted.class, "like {\"quantity\":2}");
		return submit(key, () -> new Sell(sku, wanted.quantity()));
	}

	/** Read from this node's table, which may be slightly behind. */
	@GetMapping("/sales")
	long sold(@PathVariable String sku) {
		return this.sales.of(sku);
	}

	@GetMapping
	CompletableFuture<Stock> get(@PathVariable String sku) {
		return this.properties.inTime(this.inventory.read((it) -> it.left(sku))
			.thenApply((left) -> new Stock(sku, left.orElseThrow(() -> new ResponseStatusException(HttpStatus.NOT_FOUND,
					"There is no product '%s'".formatted(sku))))));
	}

	private <R> CompletableFuture<R> submit(@Nullable String key, Supplier<Command<Inventory, R>> request) {
		Command<Inventory, R> command = JsonBody.valid(request);
		return this.properties.inTime(JsonBody
			.valid(() -> (key != null) ? this.inventory.submit(key, command) : this.inventory.submit(command)));
	}

	/**
	 * Body of a reservation.
	 *
	 * @param quantity number of items
	 * @param seconds time until they are returned, or {@code null} to keep them reserved
	 */
	record Wanted(int quantity, @Nullable Integer seconds) {

		Wanted {
			if (quantity < 1) {
				throw new IllegalArgumentException("The quantity must be at least 1");
			}
			if (seconds != null && seconds < 1) {
				throw new IllegalArgumentException("It must be held for at least 1 second");
			}
		}

	}

}
