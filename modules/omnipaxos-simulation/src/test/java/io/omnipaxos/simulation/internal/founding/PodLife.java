package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A random life of a deployment. After each change, it has to settle soon, and each pod
 * has to have each confirmed entry.
 */
final class PodLife {

	private static final int CHANGES = 5;

	/** Names of the only kinds of change, to search for a fault in them. */
	private static final List<String> ONLY = List.of(System.getProperty("omnipaxos.lives.change", "").split(","));

	private final Platform platform;

	private final boolean onDisks;

	/** Whether the first instances can't all reach each other. */
	private final boolean apart;

	private final Pods pods;

	private final Clients clients;

	/**
	 * Creates a life.
	 * @param onDisks whether each pod has a disk, or gets one by a rolling update
	 */
	PodLife(long seed, boolean onDisks) {
		this.platform = new Platform(seed);
		this.onDisks = onDisks;
		this.apart = !onDisks && this.platform.random().nextInt(4) == 0;
		this.pods = new Pods(this.platform, this.apart ? Pods.VOTERS : Pods.MOST,
				!onDisks && this.platform.random().nextInt(4) == 0);
		this.clients = new Clients(this.platform, this.pods, "live");
	}

	/** Returns what went wrong, or {@code null}. */
	@Nullable String live() {
		return live(ONLY, CHANGES);
	}

	/**
	 * Does the same with a number of changes of some kinds, or of all if none is named.
	 */
	@Nullable String live(List<String> kinds, int count) {
		return this.platform.run(() -> run(kinds, count),
				() -> this.pods.running().stream().map(Pod::describe).toList());
	}

	List<String> chronicle() {
		return this.platform.chronicle();
	}

	private void run(List<String> kinds, int count) {
		DiskChanges disks = new DiskChanges(this.platform, this.pods);
		boolean moves = this.onDisks && this.platform.random().nextInt(3) == 0;
		this.platform.happens("release %s, %s secret%s".formatted(this.pods.release(),
				this.platform.hasSecret() ? "with a" : "without", this.pods.isSmall() ? ", small limits" : ""));
		found((this.onDisks && !moves) ? disks::startEmpty : this.pods::start);
		this.clients.start(Release.ORDERS, Duration.ZERO, 200);
		this.clients.start(Release.ORDERS, Duration.ZERO, 1_000);
		this.clients.start(Release.PRICES, this.platform.upTo(40), 1_000);
		Release.OPTIONAL.forEach((log) -> this.clients.start(log, this.platform.upTo(40), 1_000));
		if (moves) {
			make(new Change("move to disks", disks::moveFromMemory));
		}
		List<Change> changes = this.onDisks ? disks.all()
				: new MemoryChanges(this.platform, this.pods, this.clients).all();
		List<Change> chosen = changes.stream().filter((one) -> kinds.contains(one.name())).toList();
		for (int change = 0; change < count; change++) {
			make(this.platform.anyOf(chosen.isEmpty() ? changes : chosen));
		}
	}

	private void found(Runnable start) {
		for (int pod = 0; pod < Pods.MOST; pod++) {
			start.run();
			Platform.pass(this.apart ? Duration.ZERO : this.platform.upTo(2));
		}
		if (this.apart) {
			// The smaller part must not found a second cluster, even if it knows no
			// names.
			this.pods.cut(this.pods.running().subList(0, Pods.MOST / 2), () -> {
				Platform.pass(Duration.ofSeconds(5));
				this.pods.setUnknown(true);
				Platform.pass(Duration.ofSeconds(40));
			});
			this.pods.setUnknown(false);
		}
		this.pods.settle();
	}

	private void make(Change change) {
		this.platform.happens("--- " + change.name());
		// A pod that stops waits only for a successor that discovery has named.
		boolean fails = this.platform.random().nextInt(4) == 0 && !change.name().endsWith("successor");
		if (fails) {
			this.pods.setUnknown(true);
			this.platform.people().at(Duration.ofSeconds(20), () -> this.pods.setUnknown(false));
		}
		change.action().run();
		this.pods.settle();
		this.clients.forgetDroppedLogs();
		this.clients.check();
		this.platform.await("discovery works", this.pods::isDiscovered);
	}

}
