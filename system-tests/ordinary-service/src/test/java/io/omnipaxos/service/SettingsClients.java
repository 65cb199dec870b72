package io.omnipaxos.service;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntFunction;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.test.internal.linearizability.LinearizabilityChecker;
import io.omnipaxos.test.internal.linearizability.Operation;
import io.omnipaxos.test.internal.linearizability.RegisterModel;
import io.omnipaxos.test.internal.linearizability.RegisterModel.Action;

import static org.awaitility.Awaitility.await;

/**
 * A client for each of three nodes, which writes and reads one setting until it is
 * closed.
 */
final class SettingsClients implements AutoCloseable {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final int A_GOOD_DEAL = 40;

	private final Queue<Operation<Action>> history = new ConcurrentLinkedQueue<>();

	private final AtomicIntegerArray writes = new AtomicIntegerArray(4);

	private final IntFunction<Instance> nodes;

	private final List<CompletableFuture<Void>> clients;

	private volatile boolean closed;

	SettingsClients(IntFunction<Instance> nodes) {
		this.nodes = nodes;
		this.clients = Stream.of(1, 2, 3)
			.map((pid) -> CompletableFuture.runAsync(() -> run(pid), DaemonThread::run))
			.toList();
	}

	/**
	 * Each write without an answer slows the check, so only a node that answers gets one.
	 */
	private void run(int pid) {
		while (!this.closed) {
			await().forever().pollDelay(Duration.ZERO).until(() -> this.closed || read(pid, "/settings/colour"));
			write(pid);
		}
	}

	boolean write(int pid) {
		long invoked = System.nanoTime();
		String content = pid + "-" + invoked;
		boolean confirmed = this.nodes.apply(pid).post("/settings/colour/" + content, PATIENCE).join();
		this.history.add(new Operation<>(invoked, confirmed ? System.nanoTime() : Operation.NEVER,
				new RegisterModel.Write(content)));
		this.writes.addAndGet(pid, confirmed ? 1 : 0);
		return confirmed;
	}

	boolean read(int pid, String path) {
		long invoked = System.nanoTime();
		Optional<String> answer = this.nodes.apply(pid).tryGet(path, PATIENCE);
		answer.ifPresent((content) -> this.history.add(new Operation<>(invoked, System.nanoTime(),
				new RegisterModel.Read(content.isEmpty() ? null : content))));
		return answer.isPresent();
	}

	/** Waits until each of some nodes has answered many reads and writes. */
	void awaitAnswersOf(int... pids) {
		for (int pid : pids) {
			int before = this.writes.get(pid);
			await().atMost(Duration.ofMinutes(3)).until(() -> this.writes.get(pid) >= before + A_GOOD_DEAL);
		}
	}

	boolean isLinearizable() {
		return LinearizabilityChecker.isLinearizable(List.copyOf(this.history), RegisterModel::new);
	}

	@Override
	public void close() {
		this.closed = true;
		this.clients.forEach(CompletableFuture::join);
	}

}
