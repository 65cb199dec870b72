package io.omnipaxos.simulation.internal.founding;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.http.StreamSecurity;
import io.omnipaxos.http.StreamSettings;
import io.omnipaxos.http.internal.founding.Founding;
import io.omnipaxos.http.internal.founding.GreetingExchange;
import io.omnipaxos.http.internal.receiving.PeerRequest;
import io.omnipaxos.http.internal.recognising.StreamRefusedException;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.simulation.internal.jvm.SimulatedProcess;
import io.omnipaxos.storage.file.FileStorageFactory;
import org.jspecify.annotations.Nullable;

/** An instance, which starts and stops in the order of an application's beans. */
final class Pod {

	private static final StreamSecurity SECURITY = StreamSecurity.ofSecret("0123456789abcdef0123456789abcdef");

	private static final Duration TICK = Duration.ofMillis(100);

	/** As an application has them by default. */
	private static final Duration VOTE_TIMEOUT = Duration.ofSeconds(20);

	private static final long SEGMENT_SIZE = 32 << 10;

	/** Clients fill these within seconds, and then the room for their pending appends. */
	private static final long SMALL_MEMORY = 20_000;

	private static final Limits SMALL_LIMITS = new Limits(1_000, 1_000, 1_000, 4_000, 16_000, 16_000);

	private final Platform platform;

	private final Pods pods;

	private final Template template;

	private final String address;

	private final NodeId pid;

	private final SimulatedProcess process;

	private final PodTransport transport;

	private @Nullable Founding founding;

	private @Nullable OmniPaxosNode node;

	/** Why its health is down, as last checked. */
	private List<HealthReason> down = List.of();

	private boolean started;

	private boolean ending;

	/** Starts an instance. */
	Pod(Platform platform, Pods pods, Template template, String address) {
		this.platform = platform;
		this.pods = pods;
		this.template = template;
		this.address = address;
		this.pid = (template.disk() != null) ? template.disk().pid() : platform.newNodeId();
		this.process = platform.people().fork(toString());
		this.transport = new PodTransport(platform.network().transport(this.process), platform.hasSecret());
		this.process.start("main", this::run);
	}

	private void run() {
		Platform.pass(this.template.beforeNode());
		OmniPaxosNode created = build();
		Greetings greetings = new Greetings(this.platform, this);
		GreetingExchange exchange = new GreetingExchange(created.clusterName(), StreamSettings.DEFAULTS, SECURITY,
				() -> greetings);
		Founding begun = new Founding(created, exchange, () -> this.pods.named().stream().map(URI::create).toList(),
				this.pods.founders(), Pods.VOTERS, this.transport, (task) -> work("lookup", task));
		this.founding = begun;
		begun.begin().join();
		NodeHealth health = new NodeHealth(created);
		check(health, created);
		this.node = created;
		Platform.pass(this.template.afterNode());
		if (!this.ending) {
			created.acceptVote();
			this.started = true;
		}
	}

	private OmniPaxosNode build() {
		ServerConfig server = ServerConfig.of(this.pid)
			.withElectionTickTimeout(5)
			.withResendMessageTickTimeout(10)
			.withFlushBatchTickTimeout(1)
			.withLimits(this.pods.isSmall() ? SMALL_LIMITS : Limits.DEFAULT);
		OmniPaxosNode.Builder builder = OmniPaxosNode
			.builder(new OmniPaxosConfig(ClusterConfig.of(1, this.pid.value()), server))
			.tickInterval(TICK)
			.storage(storage())
			.transport(this.transport)
			.voters(Pods.VOTERS, Pods.REPLACE_AFTER)
			.machine(this.template.machine())
			.deferVote();
		this.template.release().logs().forEach(builder::log);
		return builder.build();
	}

	private StorageFactory storage() {
		Template.Disk disk = this.template.disk();
		if (disk != null) {
			return new FileStorageFactory(disk.files().getPath("/data"), "omnipaxos", this.pid, SEGMENT_SIZE);
		}
		return new MemoryStorageFactory(this.pid.toString(), System.currentTimeMillis(),
				this.pods.isSmall() ? SMALL_MEMORY : Long.MAX_VALUE);
	}

	private void check(NodeHealth health, OmniPaxosNode checked) {
		health.check();
		this.down = checked.logs()
			.stream()
			.map(health::reason)
			.filter(Objects::nonNull)
			.filter((reason) -> reason.code().isDown() && reason.code() != HealthCode.STORAGE_FULL)
			.toList();
		if (this.down.stream().anyMatch((reason) -> reason.code() == HealthCode.EMPTY_START)
				&& this.pods.acceptsLossOf(checked.missingLogs())) {
			this.platform.happens("%s accepts an empty start of %s".formatted(this, checked.acceptEmptyStart()));
		}
		this.process.startIn(health.checkInterval(), "health", () -> check(health, checked));
	}

	NodeId pid() {
		return this.pid;
	}

	String address() {
		return this.address;
	}

	Template template() {
		return this.template;
	}

	PodTransport transport() {
		return this.transport;
	}

	boolean isAlive() {
		return this.process.isAlive();
	}

	/** Returns whether its web server runs. */
	boolean listens() {
		return isAlive() && this.founding != null;
	}

	/** Returns whether its application has started, and is healthy or only full. */
	boolean isReady() {
		return this.started && this.down.isEmpty();
	}

	/** Returns whether its node has joined, and is healthy or only full. */
	boolean hasLogs() {
		return this.node != null && this.down.isEmpty();
	}

	/** Returns whether clients are sent elsewhere. */
	boolean isEnding() {
		return this.ending;
	}

	/** Returns the node if it has found its cluster. */
	@Nullable OmniPaxosNode node() {
		return isAlive() ? this.node : null;
	}

	/** Asks its node with its own clock, which is behind after a suspension. */
	boolean ask(Predicate<OmniPaxosNode> question) {
		return this.process.ask(() -> question.test(Objects.requireNonNull(this.node)));
	}

	void work(String thread, Runnable task) {
		this.process.start(thread, task);
	}

	/** Takes a greeting, as the web server does. */
	void greeted(PeerRequest request) {
		work("greeted", () -> {
			try {
				Objects.requireNonNull(this.founding).receive(request);
			}
			catch (StreamRefusedException ex) {
				refuse(request, ex);
			}
			catch (IOException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	private static void refuse(PeerRequest request, StreamRefusedException reason) {
		try {
			request.refuse(reason);
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Stops all threads, and with {@code clock} also the monotonic clock. */
	void suspend(boolean clock) {
		if (clock) {
			this.process.suspend();
		}
		else {
			this.process.pause();
		}
	}

	void resume() {
		this.process.resume();
	}

	/** Ends the process, and its machine with what its disk has not synced. */
	void kill() {
		this.process.kill();
		if (this.template.disk() != null) {
			this.template.disk().files().losePower();
		}
	}

	/** Ends the application in the order of its beans. */
	void stop() {
		this.ending = true;
		CompletableFuture<Void> ended = new CompletableFuture<>();
		work("stop", () -> {
			OmniPaxosNode stopped = this.node;
			if (stopped != null) {
				await(stopped.handOverVote(VOTE_TIMEOUT), VOTE_TIMEOUT);
				stopped.stop(Duration.ofSeconds(5));
			}
			ended.complete(null);
		});
		await(ended, VOTE_TIMEOUT.multipliedBy(2));
		kill();
	}

	private void await(CompletableFuture<Void> done, Duration timeout) {
		try {
			done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			this.platform.fail("%s did not end in time: %s".formatted(this, ex));
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Describes the state of each log. */
	String describe() {
		OmniPaxosNode running = this.node;
		StringBuilder text = new StringBuilder("%s on %s %s".formatted(this, this.template.machine(), this.down));
		if (running != null) {
			running.logs()
				.forEach((log) -> text.append("%n    %s: %s, %s, %s decided".formatted(log.name(),
						log.status().configuration(), log.status().role(), log.indexes().decided())));
		}
		return text.toString();
	}

	@Override
	public String toString() {
		return "%s (%s%s)".formatted(this.address.replaceAll("http://|:8080", ""), this.pid.value(),
				(this.template.disk() != null) ? ", disk" : "");
	}

}
