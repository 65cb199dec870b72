package io.omnipaxos.benchmarks.redis;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;

import io.github.bucket4j.Bucket;
import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.ProxyManager;
import io.omnipaxos.benchmarks.redis.Instance.Counter;
import io.omnipaxos.benchmarks.redis.Instance.Ping;
import io.omnipaxos.benchmarks.redis.Instance.Prices;
import io.omnipaxos.benchmarks.redis.Instance.Sender;
import jakarta.servlet.http.HttpSession;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Requests with sessions, and calls that an instance measures itself. */
@RestController
class Workloads {

	private static final int ITEMS = 100;

	private static final BucketConfiguration AMPLE = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(1_000_000_000).refillGreedy(1, Duration.ofSeconds(1)))
		.build();

	private final Semaphore answers = new Semaphore(0);

	private final Prices prices;

	private final Sender sender;

	private final ObjectProvider<ProxyManager<String>> buckets;

	private final ObjectProvider<Counter> counter;

	private final boolean answering;

	Workloads(Prices prices, Sender sender, ObjectProvider<ProxyManager<String>> buckets,
			ObjectProvider<Counter> counter, @Value("${answering}") boolean answering) {
		this.prices = prices;
		this.sender = sender;
		this.buckets = buckets;
		this.counter = counter;
		this.answering = answering;
	}

	@GetMapping("/session/login")
	String logIn(HttpSession session) {
		session.setAttribute("user", "x".repeat(1500));
		return write(session);
	}

	@GetMapping("/session/read")
	String read(HttpSession session) {
		return Objects.requireNonNull(session.getAttribute("step")).toString();
	}

	@GetMapping("/session/write")
	String write(HttpSession session) {
		session.setAttribute("step", System.nanoTime());
		return "written";
	}

	/** Returns the calls per second. */
	@GetMapping("/measure/{name}")
	String measure(@PathVariable String name, @RequestParam int threads, @RequestParam long millis) {
		IntConsumer call = switch (name) {
			case "hit" -> (number) -> this.prices.of(number % ITEMS);
			case "evict" -> (number) -> this.prices.evict(number % ITEMS);
			case "ping" -> (number) -> ping();
			case "limit" -> limit(1);
			case "refuse" -> limit(Long.MAX_VALUE);
			case "count" -> count();
			default -> throw new IllegalArgumentException("No workload " + name);
		};
		return Double.toString(Rate.of(call, threads, millis));
	}

	private IntConsumer count() {
		Counter shared = this.counter.getObject();
		return (number) -> shared.increment();
	}

	private IntConsumer limit(long tokens) {
		Bucket bucket = this.buckets.getObject().getProxy("hot", () -> AMPLE);
		return (number) -> bucket.tryConsume(tokens);
	}

	private void ping() {
		this.answers.drainPermits();
		this.sender.send(new Ping(false));
		try {
			if (!this.answers.tryAcquire(30, TimeUnit.SECONDS)) {
				throw new IllegalStateException("A message was lost");
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	@EventListener
	void receive(Ping ping) {
		if (ping.answer()) {
			this.answers.release();
		}
		else if (this.answering) {
			this.sender.send(new Ping(true));
		}
	}

}
