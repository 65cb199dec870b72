package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The processes of a test that have not opened their ports yet. A start runs on one
 * thread, which gets little of two cores while clients keep dozens of threads busy. So
 * clients slow down meanwhile. A node still catches up under their full load.
 */
final class Launches {

	private static final ThreadLocal<Launches> OF_TEST = ThreadLocal.withInitial(Launches::new);

	private static final Duration GLANCE = Duration.ofMillis(100);

	/** Far below the pauses of writes that tests refuse. */
	private static final Duration LONGEST_REST = Duration.ofMillis(800);

	private final AtomicInteger pending = new AtomicInteger();

	private Launches() {
	}

	/** Returns those of the calling thread, so that concurrent tests keep their load. */
	static Launches ofThisTest() {
		return OF_TEST.get();
	}

	void watch(Process process, SampleNode.Site site) {
		this.pending.incrementAndGet();
		Thread watcher = new Thread(() -> {
			while (process.isAlive() && !listens(site)) {
				Pause.of(GLANCE);
			}
			this.pending.decrementAndGet();
		}, "launch-" + process.pid());
		watcher.setDaemon(true);
		watcher.start();
	}

	/** Pauses a client between two requests. Any thread may call this. */
	void rest(Duration usual) {
		long more = (this.pending.get() > 0) ? ThreadLocalRandom.current().nextLong(LONGEST_REST.toMillis()) : 0;
		Pause.of(usual.plusMillis(more));
	}

	private static boolean listens(SampleNode.Site site) {
		try (Socket socket = new Socket()) {
			socket.connect(new InetSocketAddress(site.host(), site.port()), (int) GLANCE.toMillis());
			return true;
		}
		catch (IOException ex) {
			return false;
		}
	}

}
