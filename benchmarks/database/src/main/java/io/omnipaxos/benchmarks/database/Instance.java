package io.omnipaxos.benchmarks.database;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

import org.springframework.beans.factory.BeanFactory;

/**
 * The process of one instance and its callers. It confirms its start and each line of its
 * input, and ends with that input, or at the first failure of a call.
 */
public final class Instance {

	/** Callers wait at this backlog, so that a rate of jobs is one that can last. */
	private static final int MOST_QUEUED = 10_000;

	private static final int BATCH = 1000;

	/** The pauses are random, so that they keep no pace with any polling. */
	private static final long LONGEST_PAUSE = TimeUnit.MILLISECONDS.toNanos(200);

	private final BeanFactory beans;

	private final Board board;

	private List<Thread> callers = List.of();

	private volatile boolean calling;

	private Instance(BeanFactory beans, Board board) {
		this.beans = beans;
		this.board = board;
	}

	public static void main(String[] arguments) throws IOException, InterruptedException {
		PrintStream confirmations = System.out;
		System.setOut(System.err);
		Thread.currentThread().setUncaughtExceptionHandler(Instance::fail);
		Board board = new Board(Path.of(arguments[2]));
		Instance instance = new Instance(
				Library.valueOf(arguments[0]).start(arguments[1], board, Row.valueOf(arguments[3]).concurrency()),
				board);
		confirmations.println(Instances.DONE);
		BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
		for (String line = input.readLine(); line != null; line = input.readLine()) {
			String[] words = line.split(" ", -1);
			switch (words[0]) {
				case Instances.STOP -> instance.stop();
				case Instances.FILL -> instance.fill(Integer.parseInt(words[1]));
				default -> instance.call(Row.valueOf(words[0]), Integer.parseInt(words[1]));
			}
			confirmations.println(Instances.DONE);
		}
		Runtime.getRuntime().halt(0);
	}

	private static void fail(Thread thread, Throwable failure) {
		failure.printStackTrace(System.err);
		Runtime.getRuntime().halt(1);
	}

	private void call(Row row, int count) {
		this.calling = true;
		this.callers = Stream.generate(() -> row.callAt(this.beans, this.board))
			.limit(count)
			.map((call) -> new Thread(() -> repeat(row, call), "caller"))
			.toList();
		for (Thread caller : this.callers) {
			caller.setUncaughtExceptionHandler(Instance::fail);
			caller.start();
		}
	}

	private void repeat(Row row, Runnable call) {
		while (this.calling) {
			if (row.countsJobs()) {
				Board.await(() -> this.board.backlog() < MOST_QUEUED);
				this.board.enqueued(1);
			}
			long start = System.nanoTime();
			call.run();
			this.board.recordLatency(System.nanoTime() - start);
			if (row.timesStarts()) {
				LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE));
			}
			else if (!row.countsJobs()) {
				this.board.complete();
			}
		}
	}

	private void stop() throws InterruptedException {
		this.calling = false;
		for (Thread caller : this.callers) {
			caller.join();
		}
	}

	private void fill(int jobs) {
		this.board.enqueued(jobs);
		for (int left = jobs; left > 0; left -= BATCH) {
			this.beans.getBean(JobQueue.class).enqueueShort(Math.min(left, BATCH));
		}
	}

}
