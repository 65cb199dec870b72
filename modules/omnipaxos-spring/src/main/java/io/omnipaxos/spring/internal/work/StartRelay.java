package io.omnipaxos.spring.internal.work;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.OverloadedException;
import io.omnipaxos.spring.internal.work.StartTable.StartRow;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import io.omnipaxos.work.WorkRefusedException;
import io.omnipaxos.work.WorkRunner;
import io.omnipaxos.work.internal.DeferredStarts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Passes the starts to the cluster that their transactions have committed and not passed
 * on, as after a crash. Removes the rows that are no longer needed. Thread-safe.
 */
final class StartRelay {

	private static final Logger logger = LoggerFactory.getLogger(StartRelay.class);

	/** How often to look for the starts of processes that have crashed. */
	private static final Duration INTERVAL = Duration.ofSeconds(5);

	/** A process that runs passes its starts on within this time. */
	private static final Duration OWN = Duration.ofSeconds(2);

	/** The starts of this time share the transaction that removes their rows. */
	private static final Duration GATHERING = Duration.ofMillis(100);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	/** A restored backup of the cluster runs steps again, which find their rows. */
	private static final Duration STEPS_KEPT = Duration.ofDays(7);

	/** Each query may scan the table, so it reads more rows than are removed at once. */
	private static final int STEPS_READ = 10_000;

	/**
	 * Their keys take a few percent of the heap. So the largest transaction that fits
	 * into this heap needs about four scans.
	 */
	private static final int STARTS_LISTED = (int) Math.min(Runtime.getRuntime().maxMemory() / 4096, 10_000_000);

	private final WorkTables tables;

	private final WorkRunner runner;

	private @Nullable ScheduledExecutorService thread;

	/** Completes after the next pass, which has not begun. */
	private @Nullable CompletableFuture<Void> next;

	/** Where to continue, so that starts that stay don't hold back later ones. */
	private volatile StartRow position = StartRow.BEFORE_ALL;

	/** The rest of the last scan, while the cluster has no room for it. */
	private volatile List<StartRow> delayed = List.of();

	/** Keys of the starts that the cluster has, and whose rows are still there. */
	private final List<String> done = new ArrayList<>();

	/** For the thread. */
	private boolean failing;

	StartRelay(WorkTables tables, WorkRunner runner) {
		this.tables = tables;
		this.runner = runner;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	synchronized void start() {
		ScheduledExecutorService started = Pools.timer(DaemonThread.detached("omnipaxos-work-starts"));
		started.scheduleWithFixedDelay(this::pass, 0, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
		started.scheduleWithFixedDelay(() -> attempt(this::removeOldSteps), 1, 60, TimeUnit.MINUTES);
		this.thread = started;
	}

	/** No interrupt, which would close the files of an embedded database. */
	synchronized void stop() {
		if (this.thread != null) {
			this.thread.execute(this::removeDone);
			this.thread.shutdown();
			this.thread = null;
		}
	}

	/**
	 * Passes on what has committed so far.
	 * @return future that completes once that was tried
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	synchronized CompletableFuture<Void> request() {
		if (this.next != null) {
			return this.next;
		}
		CompletableFuture<Void> passed = new CompletableFuture<>();
		this.next = passed;
		if (this.thread != null) {
			this.thread.execute(this::pass);
		}
		else {
			// Requests are served before the runner starts, and after it has stopped.
			DaemonThread.run(this::pass);
		}
		return passed;
	}

	/**
	 * Removes the row of a start that the cluster has. A row that stays is passed on
	 * again, which changes nothing.
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	synchronized void remove(String key) {
		if (this.thread != null && this.done.add(key) && this.done.size() == 1) {
			this.thread.schedule(this::removeDone, GATHERING.toMillis(), TimeUnit.MILLISECONDS);
		}
	}

	private void removeDone() {
		attempt(() -> this.tables.starts().remove(takeDone()));
	}

	private synchronized List<String> takeDone() {
		List<String> keys = List.copyOf(this.done);
		this.done.clear();
		return keys;
	}

	private void pass() {
		CompletableFuture<Void> passed;
		synchronized (this) {
			passed = this.next;
			this.next = null;
		}
		try {
			attempt(() -> {
				if (this.tables.isUsable()) {
					passAll(passed != null);
				}
			});
		}
		finally {
			Optional.ofNullable(passed).ifPresent((waiting) -> waiting.complete(null));
		}
	}

	/** The first scan lists only one page, because that may be all that gets through. */
	private void passAll(boolean requested) {
		List<StartRow> rest = this.delayed;
		this.delayed = List.of();
		passListed(rest);
		for (int most = StartTable.PAGE;; most = STARTS_LISTED) {
			List<StartRow> starts = this.tables.starts()
				.oldest(this.position, System.currentTimeMillis() - OWN.toMillis(), requested, most);
			if (starts.size() < StartTable.PAGE) {
				this.position = StartRow.BEFORE_ALL;
				passListed(starts);
				return;
			}
			passListed(starts);
		}
	}

	private void passListed(List<StartRow> starts) {
		for (int from = 0; from < starts.size(); from += StartTable.PAGE) {
			try {
				passPage(starts.subList(from, Math.min(from + StartTable.PAGE, starts.size())));
			}
			catch (CompletionException ex) {
				if (ex.getCause() instanceof OverloadedException) {
					this.delayed = starts.subList(from, starts.size());
				}
				throw ex;
			}
		}
	}

	/** Skips the rows that were removed since the scan. */
	private void passPage(List<StartRow> page) {
		this.tables.starts().remove(takeDone());
		Map<String, String> contents = this.tables.starts().contentsOf(page.stream().map(StartRow::key).toList());
		List<String> keys = page.stream().map(StartRow::key).filter(contents::containsKey).toList();
		Iterator<CompletableFuture<Void>> answers = ((DeferredStarts) this.runner.work())
			.startStored(keys.stream().map(contents::get).toList())
			.iterator();
		Map<String, CompletableFuture<Boolean>> started = new LinkedHashMap<>();
		keys.forEach((key) -> started.put(key, answers.next().thenApply((passed) -> true)));
		try {
			finish(started);
		}
		catch (CompletionException ex) {
			StartRow last = page.get(page.size() - 1);
			// The next page must not overtake a start that has only met an outage.
			if (page.size() == StartTable.PAGE && !last.own()
					&& started.values().stream().allMatch(StartRelay::isSettled)) {
				this.position = last;
			}
			throw ex;
		}
	}

	private static boolean isSettled(CompletableFuture<Boolean> start) {
		return start.exceptionally((failure) -> failure.getCause() instanceof WorkRefusedException).getNow(false);
	}

	void removeOldSteps() {
		removeOldSteps(STEPS_READ);
	}

	/** Reads so many rows at a time, because millions may have expired. */
	void removeOldSteps(int most) {
		long before = System.currentTimeMillis() - STEPS_KEPT.toMillis();
		// Every key begins with this digit, or follows it. Oracle has no empty text.
		String after = "0";
		boolean more = this.tables.prepare();
		while (more) {
			List<Map.Entry<String, String>> steps = List
				.copyOf(this.tables.steps().olderThan(before, after, most).entrySet());
			removeUnneeded(steps);
			more = steps.size() == most;
			after = more ? steps.get(most - 1).getKey() : after;
		}
	}

	/** The row of a step is needed until the log has its result. */
	private void removeUnneeded(List<Map.Entry<String, String>> steps) {
		for (int from = 0; from < steps.size(); from += StartTable.PAGE) {
			List<Map.Entry<String, String>> page = steps.subList(from, Math.min(from + StartTable.PAGE, steps.size()));
			List<String> needed = ((DeferredStarts) this.runner.work())
				.mayRepeatSteps(page.stream().map(Map.Entry::getValue).distinct().toList())
				.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
				.join();
			this.tables.steps()
				.remove(page.stream()
					.filter((step) -> !needed.contains(step.getValue()))
					.map(Map.Entry::getKey)
					.toList());
			// Callers may wait for their starts.
			pass();
		}
	}

	/**
	 * Removes the rows of the starts that were passed on, and then throws a failure of
	 * the others.
	 */
	private void finish(Map<String, CompletableFuture<Boolean>> rows) {
		try {
			CompletableFuture.allOf(rows.values().toArray(CompletableFuture<?>[]::new))
				.orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
				.join();
		}
		finally {
			this.tables.starts()
				.remove(rows.entrySet()
					.stream()
					.filter((row) -> row.getValue().exceptionally((failure) -> false).getNow(false))
					.map(Map.Entry::getKey)
					.toList());
		}
	}

	/** An error would end the schedule, too. */
	private void attempt(Runnable task) {
		try {
			task.run();
			this.failing = false;
		}
		catch (RuntimeException | Error ex) {
			logger.atLevel(this.failing ? Level.DEBUG : Level.WARN)
				.log("Workflows that were started in transactions may wait. This node keeps trying: {}", ex.toString());
			this.failing = true;
		}
	}

}
