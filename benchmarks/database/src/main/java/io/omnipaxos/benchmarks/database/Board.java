package io.omnipaxos.benchmarks.database;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The counters of all processes, in memory that they share. So a job can start in one
 * process and be counted in another, without any traffic. Thread-safe.
 */
final class Board {

	/** The start of an urgent job is timed under a number below this. */
	private static final int MOST_URGENT = 10_000;

	private static final VarHandle CELLS = MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

	private static final int COMPLETED = 0;

	private static final int BACKLOG = 1;

	private static final int HELD = 2;

	private static final int URGENT = 3;

	private static final int LATENCIES = 4;

	/** Each class of latencies is so much longer than the previous one. */
	private static final double GROWTH = 1.02;

	/** The last class begins at six minutes. */
	private static final int CLASSES = 1000;

	private static final int COMMITS = LATENCIES + CLASSES;

	private static final int STARTS = COMMITS + MOST_URGENT;

	private final ByteBuffer memory;

	Board(Path file) throws IOException {
		try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
			this.memory = channel.map(FileChannel.MapMode.READ_WRITE, 0, (long) Long.BYTES * (STARTS + MOST_URGENT));
		}
	}

	void complete() {
		add(COMPLETED, 1);
	}

	/** Returns the number of calls that have returned, and of short jobs that ran. */
	long completed() {
		return get(COMPLETED);
	}

	void enqueued(int jobs) {
		add(BACKLOG, jobs);
	}

	long backlog() {
		return get(BACKLOG);
	}

	/** Keeps short jobs from ending, so that a backlog can grow. */
	void hold(boolean held) {
		set(HELD, held ? 1 : 0);
	}

	/** Is the whole code of a job, in every library. */
	void run(Job job) {
		if (job.isUrgent()) {
			set(STARTS + job.number(), micros());
		}
		else {
			await(() -> get(HELD) == 0);
			if (job.equals(Job.SLOW)) {
				sleep(Job.SLOW_MILLIS);
			}
			add(BACKLOG, -1);
			complete();
		}
	}

	private static void sleep(int millis) {
		try {
			Thread.sleep(millis);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException(ex);
		}
	}

	Job nextUrgent() {
		long number = add(URGENT, 1);
		if (number >= MOST_URGENT) {
			throw new IllegalStateException(
					"At most %s starts can be timed. Give fewer --seconds".formatted(MOST_URGENT));
		}
		return new Job((int) number);
	}

	int urgentJobs() {
		return (int) get(URGENT);
	}

	void committing(Job job) {
		if (job.isUrgent()) {
			set(COMMITS + job.number(), micros());
		}
	}

	boolean hasStarted(int number) {
		return get(STARTS + number) > 0;
	}

	/** Returns how long an urgent job has waited since its commit, maybe so far. */
	double waitedMillis(int number) {
		return ((hasStarted(number) ? get(STARTS + number) : micros()) - get(COMMITS + number)) / 1e3;
	}

	void recordLatency(long nanos) {
		add(LATENCIES + Math.min((int) (Math.log1p(nanos / 1e3) / Math.log(GROWTH)), CLASSES - 1), 1);
	}

	void forgetLatencies() {
		IntStream.range(0, CLASSES).forEach((place) -> set(LATENCIES + place, 0));
	}

	double p99Millis() {
		long slower = IntStream.range(0, CLASSES).mapToLong((place) -> get(LATENCIES + place)).sum() / 100;
		int place = CLASSES;
		while (slower >= 0 && place > 0) {
			slower -= get(LATENCIES + --place);
		}
		return Math.pow(GROWTH, place + 1) / 1e3;
	}

	/** Polls, because another process can't wake a thread. */
	static void await(BooleanSupplier condition) {
		while (!condition.getAsBoolean()) {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
		}
	}

	private static long micros() {
		return ChronoUnit.MICROS.between(Instant.EPOCH, Instant.now());
	}

	private long get(int cell) {
		return (long) CELLS.getVolatile(this.memory, Long.BYTES * cell);
	}

	private void set(int cell, long value) {
		CELLS.setVolatile(this.memory, Long.BYTES * cell, value);
	}

	private long add(int cell, long value) {
		return (long) CELLS.getAndAdd(this.memory, Long.BYTES * cell, value);
	}

}
