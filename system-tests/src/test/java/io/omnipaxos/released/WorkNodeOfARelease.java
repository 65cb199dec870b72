package io.omnipaxos.released;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.http.PeerStreamServer;
import io.omnipaxos.http.PeerStreams;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.StepFailedException;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.WorkRunner;

/** One of three nodes, of the release whose classes its class loader has. */
public final class WorkNodeOfARelease implements WorkNode {

	/** No step runs again because a busy machine has paused. */
	private static final Duration LEASE = Duration.ofSeconds(40);

	/** As with Spring Boot. A single tick is often over before a peer has answered. */
	private static final int ELECTION_TICKS = 50;

	private final PeerStreamServer server;

	private final FileStorageFactory storage;

	private final OmniPaxosNode node;

	private final WorkRunner runner;

	/**
	 * Starts a node, which runs no workflows yet.
	 * @param today whether it has the next version of the application, with another step
	 * @param effects is told of each step, and may let it fail
	 */
	public WorkNodeOfARelease(int index, List<Integer> ports, Path directory, boolean today, Consumer<String> effects)
			throws IOException {
		NodeId id = new NodeId(index + 1);
		PeerStreams streams = new PeerStreams(StreamSecurity.NONE, addresses(ports));
		this.server = new PeerStreamServer(streams,
				new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.get(index)));
		this.storage = new FileStorageFactory(directory.resolve("node-" + index), "mixed", id);
		ServerConfig config = ServerConfig.of(id).withElectionTickTimeout(ELECTION_TICKS);
		this.node = OmniPaxosNode.builder(new OmniPaxosConfig(ClusterConfig.of(1, 1, 2, 3), config))
			.clusterName("mixed")
			.storage(this.storage)
			.transport(streams)
			.log(ClusterLocks.log())
			.log(WorkRunner.log())
			.build();
		this.runner = new WorkRunner(this.node, ClusterLocks.on(this.node, LEASE));
		this.runner.add((index == BYSTANDER) ? new Bystander() : new Orders(today, effects));
		if (index != BYSTANDER) {
			this.runner.add(new Trips());
			this.runner.add(new Races());
			this.runner.add(new Jobs(effects));
		}
		this.node.start();
	}

	private static Map<NodeId, URI> addresses(List<Integer> ports) {
		return IntStream.range(0, ports.size())
			.boxed()
			.collect(Collectors.toMap((index) -> new NodeId(index + 1),
					(index) -> URI.create("http://127.0.0.1:" + ports.get(index))));
	}

	@Override
	public CompletableFuture<?> start(String id, String method) {
		return this.runner.work().start(id, method, id);
	}

	@Override
	public CompletableFuture<Boolean> answer(String id, String name, Object value) {
		return this.runner.work().answer(id, name, value);
	}

	@Override
	public CompletableFuture<?> retry(String id) {
		return this.runner.work().retry(id);
	}

	@Override
	public CompletableFuture<?> cancel(String id) {
		return this.runner.work().cancel(id);
	}

	@Override
	public CompletableFuture<String> status(String id) {
		return this.runner.work()
			.status(id)
			.thenApply((found) -> found
				.map((status) -> "%s %s: %s".formatted(status.state(), status.step(), status.reason()))
				.orElse("unknown"));
	}

	@Override
	public CompletableFuture<String> result(String id) {
		return this.runner.work().result(id, String.class);
	}

	@Override
	public CompletableFuture<?> snapshot() {
		Replicated<?> works = Replicated.allOn(this.node)
			.stream()
			.filter((state) -> state.log().name().equals(WorkRunner.log().name()))
			.findFirst()
			.orElseThrow();
		return works.read((any) -> true).thenCompose((current) -> works.log().snapshot(true));
	}

	@Override
	public void runWorkflows(boolean run) {
		if (run) {
			this.runner.start();
		}
		else {
			this.runner.stop().join();
		}
	}

	@Override
	public void close() {
		this.node.stop(Duration.ofSeconds(1));
		this.server.close();
		this.storage.close();
	}

	/** The next version of the application adds options and a step. */
	record Orders(boolean today, Consumer<String> effects) {

		@Durable(name = "order")
		String fulfil(String id, Steps steps) {
			steps.onCancel("refund", (key) -> this.effects.accept(id + " refund"));
			// A release can't undo a workflow with a step that it lacks.
			if (this.today && !id.endsWith("undone") && steps.added("check")) {
				steps.run("check", (key) -> this.effects.accept(id + " check"));
			}
			Steps once = this.today ? steps.timeout(Duration.ofMinutes(5)).failOn(IllegalStateException.class).atOnce(1)
					: steps.attempts(1);
			Payment payment = once.run("pay", Payment.class, (key) -> {
				this.effects.accept(id + " pay");
				return new Payment(id, 995L, Set.of("card", "online"));
			});
			once.all(List.of("book", "pen"), (item) -> once.run("pack " + item, String.class, (key) -> {
				this.effects.accept(id + " pack " + item);
				return item;
			}));
			steps.sleep("cool off", Duration.ofMillis(10));
			steps.await("approval", Payment.class);
			steps.run("ship", (key) -> this.effects.accept(id + " ship"));
			return payment.id() + " " + payment.cents();
		}

		@Durable(name = "branches")
		void payWhileWaiting(String id, Steps steps) {
			steps.all(() -> steps.await("approval", Payment.class),
					() -> steps.attempts(1).run("pay", (key) -> this.effects.accept(id + " pay")));
		}

		/** Its refund fails once, so that the other release can complete it. */
		@Durable(name = "saga", undoOn = StepFailedException.class)
		void payOrUndo(String id, Steps steps) {
			steps.attempts(1).onCancel("refund", (key) -> this.effects.accept(id + " refund"));
			payWhileWaiting(id, steps);
		}

	}

	record Jobs(Consumer<String> effects) {

		@Durable(name = "print")
		void print(String id) {
			this.effects.accept(id);
		}

		@Durable(name = "bill", perSecond = 20)
		void bill(String id) {
			this.effects.accept(id);
		}

	}

	static final class Bystander {

		@Durable(name = "echo")
		String echo(String id, Steps steps) {
			return id;
		}

	}

	/** Has a child, a limit and a message. */
	static final class Trips {

		@Durable(name = "trip")
		String plan(String id, Steps steps) {
			return steps.call("hotel", "hotel", id, String.class) + " "
					+ steps.next("change", String.class, Duration.ZERO).orElse("unchanged") + " "
					+ steps.await("approval", Payment.class).id();
		}

		@Durable(name = "hotel", atOnce = 1)
		String book(String id, Steps steps) {
			return steps.id();
		}

	}

	/** Has a limit for its key, progress, the first of two answers, and a restart. */
	static final class Races {

		@Durable(name = "race", perKey = 1)
		String race(String id, Steps steps) {
			steps.publish("stage", id);
			if (id.startsWith("won")) {
				return id;
			}
			String winner = steps.first("race", () -> steps.await("never", String.class),
					() -> steps.await("approval", Payment.class).id());
			return steps.restart("won by " + winner);
		}

	}

}
