package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.core.LogDivergedException;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.node.OmniPaxosNode;
import org.jspecify.annotations.Nullable;

/**
 * A random life in which one pod continues alone. The others may return, and are replaced
 * if they have diverged. Then each pod has to have what the lone one has confirmed.
 */
final class LoneLife {

	/** Until all pods of the other branch have met the lone one. */
	private static final int SECONDS_TO_MEET = 25;

	private final Platform platform;

	private final Pods pods;

	private final Clients clients;

	LoneLife(long seed) {
		this.platform = new Platform(seed);
		this.pods = new Pods(this.platform, Pods.VOTERS, false);
		this.clients = new Clients(this.platform, this.pods, "live");
	}

	/** Returns what went wrong, or {@code null}. */
	@Nullable String live() {
		return this.platform.run(this::run, () -> this.pods.running().stream().map(Pod::describe).toList());
	}

	List<String> chronicle() {
		return this.platform.chronicle();
	}

	private void run() {
		found();
		Pod lone = this.platform.anyOf(this.pods.running());
		List<Pod> others = this.pods.running().stream().filter((pod) -> pod != lone).toList();
		Change loss = this.platform.anyOf(List.of(new Change("killed", () -> kill(others, lone)),
				new Change("cut off", () -> cutOff(List.of(), lone)),
				new Change("cut off and updated", () -> cutOff(others, lone))));
		this.platform.happens("--- the others are " + loss.name());
		loss.action().run();
		for (int second = 0; second < SECONDS_TO_MEET; second++) {
			this.pods.serving().stream().filter(LoneLife::hasDiverged).forEach(this::replace);
			Platform.pass(Duration.ofSeconds(1));
		}
		this.pods.settle();
		this.clients.check();
	}

	/** Some logs stay empty. */
	private void found() {
		for (int pod = Pods.VOTERS + this.platform.random().nextInt(3); pod > 0; pod--) {
			this.pods.start();
		}
		this.pods.settle();
		this.pods.running().forEach(this::write);
		this.clients.check();
		this.clients.trust((pod) -> false);
		this.clients.start(Release.ORDERS, Duration.ZERO, 1_000);
		this.clients.start(Release.PRICES, this.platform.upTo(40), 2_000);
		Release.FULL.logs().forEach(this.pods::mayBeLost);
		Platform.pass(this.platform.upTo(3));
	}

	private void kill(List<Pod> others, Pod lone) {
		others.forEach(this.pods::kill);
		others.forEach((pod) -> this.pods.start());
		continueAlone(lone);
	}

	/** The other branch gets voters that the lone pod has never heard of. */
	private void cutOff(List<Pod> updated, Pod lone) {
		this.pods.cut(List.of(lone), () -> {
			Platform.pass(this.platform.upTo(15));
			continueAlone(lone);
			for (Pod old : updated) {
				this.pods.awaitReady(this.pods.start());
				this.pods.stop(old);
			}
			Platform.pass(this.platform.upTo(this.platform.random().nextBoolean() ? 5 : 90));
		});
	}

	private void continueAlone(Pod lone) {
		Platform.pass(Pods.DISCOVERY);
		this.platform.await(lone + " can continue", () -> lone.ask(OmniPaxosNode::canContinueAlone));
		CompletableFuture<ClusterConfig> continued = new CompletableFuture<>();
		lone.work("alone", () -> continued.complete(Objects.requireNonNull(lone.node()).continueAlone().join()));
		this.platform.await(lone + " continues", continued::isDone);
		this.platform.happens(lone + " has continued alone");
		this.clients.trust(lone::equals);
		write(lone);
	}

	private void write(Pod pod) {
		this.platform.await(pod + " takes writes", () -> this.clients.append(pod, Release.ORDERS));
	}

	private static boolean hasDiverged(Pod pod) {
		return Objects.requireNonNull(pod.node()).failure(Release.ORDERS.name()) instanceof LogDivergedException;
	}

	private void replace(Pod pod) {
		this.pods.stop(pod);
		this.pods.start();
	}

}
