package io.omnipaxos.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StorageOp.StartSession;
import io.omnipaxos.test.internal.storage.NaiveLog;

import static io.omnipaxos.test.internal.storage.StorageSamples.configuration;

/**
 * The program that is killed. It continues an existing log with one batch after the
 * other, and prints the number of each after it was written. The number is also stored as
 * the session. If the program only ends by being killed, it writes other logs at the same
 * time, like a node. The arguments are the kind of storage, its location, the seed, and
 * the number of the last batch.
 */
public final class WriterProcess {

	/** Name of the log. */
	static final String LOG = "accounts";

	/** Names of the other logs. */
	static final List<String> LOGS_BESIDE = List.of("locks", "orders", "prices");

	private WriterProcess() {
	}

	public static void main(String[] args) {
		long last = Long.parseLong(args[3]);
		long seed = Long.parseLong(args[2]);
		try (StorageFactory factory = Storages.valueOf(args[0]).open(args[1]); Storage storage = factory.open(LOG)) {
			if (last == Long.MAX_VALUE) {
				for (String name : LOGS_BESIDE) {
					Storage other = factory.open(name);
					Thread thread = new Thread(() -> write(other, seed, last, (number) -> {
					}), name);
					thread.setDaemon(true);
					thread.start();
				}
			}
			write(storage, seed, last, System.out::println);
		}
	}

	private static void write(Storage storage, long seed, long last, LongConsumer report) {
		long number = storage.load().session();
		NaiveLog log = logAfter(number, seed);
		while (number < last) {
			number++;
			storage.write(batch(log, number));
			report.accept(number);
		}
	}

	/** Returns the expected log after some batches. */
	static NaiveLog logAfter(long batches, long seed) {
		NaiveLog log = new NaiveLog(seed);
		for (long number = 1; number <= batches; number++) {
			batch(log, number);
		}
		return log;
	}

	private static List<StorageOp> batch(NaiveLog log, long number) {
		List<StorageOp> batch = new ArrayList<>(log.change());
		batch.addAll(log.change());
		batch.add(new StartSession(number, configuration(1)));
		return batch;
	}

}
