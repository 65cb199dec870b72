package io.omnipaxos.session;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.omnipaxos.session.SessionTable.Touch;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Collects the times of accesses, and writes them once a second, so that a request that
 * only reads needs no command. Thread-safe.
 */
final class Accesses implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(Accesses.class);

	/** A session with less time left is extended at once. Milliseconds. */
	private static final long URGENT = 15_000;

	private static final int PER_COMMAND = 1000;

	private final Map<String, Long> collected = new ConcurrentHashMap<>();

	private final TableCalls table;

	private final ScheduledExecutorService timer;

	@SuppressWarnings("FutureReturnValueIgnored")
	Accesses(TableCalls table) {
		this.table = table;
		this.timer = Pools.timer(DaemonThread.named("omnipaxos-sessions"));
		this.timer.scheduleWithFixedDelay(this::write, 1, 1, TimeUnit.SECONDS);
	}

	/**
	 * Records an access.
	 * @param end when the session would end without it
	 */
	void add(String id, long time, long end) {
		if (end - time < URGENT) {
			this.table.submit(new Touch(Map.of(id, time)));
		}
		else {
			this.collected.merge(id, time, Math::max);
		}
	}

	private void write() {
		try {
			List<Map.Entry<String, Long>> all = List.copyOf(Map.copyOf(this.collected).entrySet());
			for (int from = 0; from < all.size(); from += PER_COMMAND) {
				write(all.subList(from, Math.min(all.size(), from + PER_COMMAND)));
			}
		}
		catch (SessionsUnavailableException ex) {
			logger.debug("The last accesses of sessions were not written, and are kept", ex);
		}
	}

	private void write(List<Map.Entry<String, Long>> accesses) {
		Map<String, Long> times = accesses.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
		try {
			this.table.submit(new Touch(times));
			times.forEach(this.collected::remove);
		}
		catch (IllegalArgumentException ex) {
			// They exceed the size of an entry. A single one fits, as its session did.
			if (accesses.size() == 1) {
				throw ex;
			}
			write(accesses.subList(0, accesses.size() / 2));
			write(accesses.subList(accesses.size() / 2, accesses.size()));
		}
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

}
