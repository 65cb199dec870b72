package io.omnipaxos.benchmarks.capacity;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.bucket4j.BucketConfiguration;
import io.github.bucket4j.distributed.proxy.AsyncProxyManager;
import io.github.bucket4j.distributed.proxy.ClientSideConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.DurableWork;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkFilter;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.WorkSchedule;
import io.omnipaxos.work.WorkStatus.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.session.FindByIndexNameSessionRepository;
import org.springframework.session.Session;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** An instance with default settings, which the benchmark fills and empties over HTTP. */
@RestController
@EnableAutoConfiguration
@Import({ Workflows.class, Probes.class, Reminders.Mail.class })
record Shop(OmniPaxosNode node, DurableWork work, WorkRunner runner, Replicated<Reminders> reminders,
		Reminders.Mail mail, FindByIndexNameSessionRepository<?> sessions, AsyncProxyManager<String> buckets) {

	static final String VALUE = "v".repeat(Integer.getInteger("characters", 0));

	private static final Logger logger = LoggerFactory.getLogger(Shop.class);

	private static final Duration MONTH = Duration.ofDays(30);

	/** So many messages have one workflow, and so many sessions one user. */
	private static final int GROUP = 100;

	private static final Executor REQUESTS = Executors.newFixedThreadPool(32);

	private static final BucketConfiguration QUOTA = BucketConfiguration.builder()
		.addLimit((limit) -> limit.capacity(10).refillIntervally(10, MONTH))
		.build();

	public static void main(String[] arguments) {
		SpringApplication.run(Shop.class, arguments);
	}

	/** Returns a value that the database can't compress. */
	static String text(int number) {
		byte[] bytes = new byte[VALUE.length() * 3 / 4];
		new Random(number).nextBytes(bytes);
		return Base64.getUrlEncoder().encodeToString(bytes);
	}

	/** A portion of calls may take longer than the default on a busy machine. */
	@Bean
	static ClientSideConfig bucketSettings() {
		return ClientSideConfig.getDefault().withRequestTimeout(CapacityRun.PATIENCE);
	}

	/** Adds a portion, and returns how many were accepted. */
	@PostMapping("/add")
	long add(Kind kind, int from) {
		List<Throwable> refusals = portion(kind, from, (number) -> addOne(kind, number)).stream()
			.flatMap((call) -> call.handle((result, failure) -> Stream.ofNullable(failure)).join())
			.map(NestedExceptionUtils::getMostSpecificCause)
			.toList();
		for (Throwable refusal : refusals) {
			if (!String.valueOf(refusal.getMessage())
				.matches("(?s).*(no room|fill the limit|commands are refused|Too many workflows).*")) {
				throw new IllegalStateException("A call has failed, and not for a limit", refusal);
			}
		}
		refusals.stream().findFirst().ifPresent((first) -> logger.warn("{}: {}", Kind.Signs.REFUSED, first.toString()));
		CapacityRun.await("the workflows have run", this::isCalm);
		return (long) kind.portion() - refusals.size();
	}

	/** A backlog keeps running at its rate. */
	private boolean isCalm() {
		return this.work.list(State.RUNNING, GROUP)
			.join()
			.stream()
			.filter((status) -> !status.method().equals(Kind.BACKLOG.method()))
			.count() < 10;
	}

	private static List<CompletableFuture<?>> portion(Kind kind, int from, IntFunction<CompletableFuture<?>> call) {
		return IntStream.range(from, from + kind.portion()).mapToObj(call).toList();
	}

	private CompletableFuture<?> addOne(Kind kind, int number) {
		return switch (kind) {
			case MESSAGES -> send(number);
			case TURNS -> schedule(number);
			case TIMERS ->
				this.reminders.submitLater("timer-" + number, Instant.now().plus(MONTH), new Reminders.Remind(VALUE));
			case EVENTS -> this.reminders.submit(new Reminders.Remind(VALUE));
			case SESSIONS -> CompletableFuture.runAsync(() -> logIn(this.sessions, number), REQUESTS);
			case BUCKETS ->
				this.buckets.getProxy("client-" + number, () -> CompletableFuture.completedFuture(QUOTA)).tryConsume(1);
			default -> this.work.start(kind.method() + "-" + number, kind.method(), VALUE);
		};
	}

	/** Messages for one workflow are sent in turn, so each goes to another one. */
	private CompletableFuture<?> send(int number) {
		int inboxes = Kind.MESSAGES.portion();
		String id = "inbox-%s-%s".formatted(number / inboxes / GROUP, number % inboxes);
		CompletableFuture<?> started = (number / inboxes % GROUP == 0) ? this.work.start(id, Workflows::idle, "")
				: CompletableFuture.completedFuture(true);
		return started.thenCompose((done) -> this.work.send(id, "note", VALUE, "note-" + number));
	}

	/** The schedule adds its turns itself, so later calls only let time pass. */
	private CompletableFuture<?> schedule(int number) {
		if (number == 0) {
			this.runner.schedule(Workflows.class,
					ClassUtils.getMethod(Workflows.class, "turns", Instant.class, Steps.class),
					new WorkSchedule("often", (last) -> Optional.of(last.plusMillis(10)), MONTH));
		}
		return new CompletableFuture<>().completeOnTimeout(true, 1, TimeUnit.SECONDS);
	}

	private static <S extends Session> void logIn(FindByIndexNameSessionRepository<S> sessions, int number) {
		S session = sessions.createSession();
		session.setAttribute(FindByIndexNameSessionRepository.PRINCIPAL_NAME_INDEX_NAME, "user-" + number / GROUP);
		session.setAttribute("cart", VALUE);
		sessions.save(session);
	}

	/** Removes a portion, unless {@link #recover} and {@link #cancel} do that. */
	@PostMapping("/remove")
	void remove(Kind kind, int from) {
		portion(kind, from, (number) -> switch (kind) {
			case TIMERS -> this.reminders.cancelLater("timer-" + number);
			case BUCKETS -> this.buckets.removeProxy("client-" + number);
			case SESSIONS -> logOut(number);
			default -> CompletableFuture.completedFuture(true);
		}).forEach(CompletableFuture::join);
	}

	private CompletableFuture<?> logOut(int number) {
		Set<String> ids = (number % GROUP == 0) ? this.sessions.findByPrincipalName("user-" + number / GROUP).keySet()
				: Set.of();
		return CompletableFuture.allOf(ids.stream()
			.map((id) -> CompletableFuture.runAsync(() -> this.sessions.deleteById(id), REQUESTS))
			.toArray(CompletableFuture<?>[]::new));
	}

	@PostMapping("/recover")
	void recover() {
		this.mail.recovered.countDown();
	}

	/** Cancels the workflows that wait, and returns how many are still in progress. */
	@PostMapping("/cancel")
	int cancel() {
		this.work.cancelAll(WorkFilter.ALL.inState(State.WAITING)).join();
		// A parent fails if its child is cancelled first.
		this.work.cancelAll(WorkFilter.ALL).join();
		return open();
	}

	@PostMapping("/open")
	int open() {
		return this.work.count().join().values().stream().mapToInt(Integer::intValue).sum();
	}

	/**
	 * Returns about how many of the finished workflows lack their results, the oldest
	 * first.
	 */
	@PostMapping("/forgotten")
	int forgotten(int of) {
		return IntStream.iterate(0, (number) -> number < of, (number) -> number + GROUP)
			.filter((number) -> this.work.result("finished-" + number, Object.class)
				.handle((result, failure) -> failure == null)
				.join())
			.findFirst()
			.orElse(of);
	}

	/** Returns the size of all states, as the library estimates it. */
	@PostMapping("/size")
	long size() {
		return Room.of(this.reminders.log()).used();
	}

	/**
	 * Takes a snapshot of the workflows, and returns the longest wait of a read in ms.
	 */
	@PostMapping("/pause")
	long pause() {
		CompletableFuture<?> snapshot = this.node.log(WorkRunner.log()).snapshot(true);
		long longest = 0;
		while (!snapshot.isDone()) {
			long begun = System.nanoTime();
			this.work.status("unknown").join();
			longest = Math.max(longest, System.nanoTime() - begun);
		}
		snapshot.join();
		return TimeUnit.NANOSECONDS.toMillis(longest);
	}

	@PostMapping("/heap")
	long heap() {
		ManagementFactory.getMemoryMXBean().gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
