package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

import io.omnipaxos.simulation.internal.founding.Template.Disk;

/**
 * What happens to a deployment with a disk for each pod. Each start may have another
 * address, and each change loses one disk at most.
 */
final class DiskChanges {

	private final Platform platform;

	private final Pods pods;

	/** Disks that were taken for lost, or whose pods were scaled away. */
	private final List<Disk> away = new ArrayList<>();

	DiskChanges(Platform platform, Pods pods) {
		this.platform = platform;
		this.pods = pods;
	}

	List<Change> all() {
		return List.of(new Change("all killed", this::killAll), new Change("scale to 0", this::scaleToZero),
				new Change("lost disk", this::loseDisk), new Change("old disk", this::bringBackDisk),
				new Change("scale", this::scale), new Change("rollback", this::rollBack),
				new Change("pause and crash", this::pauseAndCrash), new Change("pod in memory", this::addMemory),
				new Change("holders away", this::awayWithDroppedLogs));
	}

	Pod startEmpty() {
		return start(this.platform.newDisk());
	}

	private Pod start(Disk disk) {
		return this.pods.start(this.pods.template(disk));
	}

	private static Disk diskOf(Pod pod) {
		return Objects.requireNonNull(pod.template().disk());
	}

	/** Replaces pods in memory by a rolling update. */
	void moveFromMemory() {
		List<Pod> old = this.pods.running();
		for (Pod pod : old) {
			this.pods.awaitReady(startEmpty());
			this.pods.beginToStop(pod);
		}
		this.pods.awaitEnd(old);
	}

	private void killAll() {
		List<Pod> all = this.pods.running();
		all.forEach(this.pods::kill);
		restart(all);
	}

	private void scaleToZero() {
		List<Pod> all = this.pods.running();
		if (this.platform.random().nextBoolean()) {
			this.pods.stop(all);
		}
		else {
			all.forEach(this.pods::stop);
		}
		restart(all);
	}

	/** Starts pods with their disks, some of them late. One may have lost its disk. */
	private void restart(List<Pod> ended) {
		Platform.pass(this.platform.upTo(30));
		Pod unlucky = switch (this.platform.random().nextInt(3)) {
			case 0 -> this.platform.anyOf(ended);
			// It would have the only vote if the others had given theirs up.
			case 1 -> ended.get(ended.size() - 1);
			default -> null;
		};
		for (Pod pod : ended) {
			if (pod.equals(unlucky)) {
				this.away.add(diskOf(pod));
				startEmpty();
			}
			else {
				start(diskOf(pod));
			}
			Platform.pass(this.platform.upTo(this.platform.random().nextInt(4) == 0 ? 20 : 1));
		}
	}

	private void loseDisk() {
		Pod pod = this.platform.anyOf(this.pods.voters());
		this.pods.kill(pod);
		this.away.add(diskOf(pod));
		Platform.pass(this.platform.upTo(20));
		startEmpty();
	}

	private void bringBackDisk() {
		if (this.away.isEmpty()) {
			loseDisk();
			this.pods.settle();
		}
		Disk old = this.platform.anyOf(this.away);
		this.away.remove(old);
		if (this.pods.running().size() >= Pods.MOST) {
			remove(this.pods.running().subList(0, 1));
		}
		start(old);
	}

	private void scale() {
		int size = Pods.VOTERS + this.platform.random().nextInt(1 + Pods.MOST - Pods.VOTERS);
		List<Pod> running = this.pods.running();
		IntStream.range(running.size(), size).forEach((more) -> startEmpty());
		remove(running.subList(Math.min(size, running.size()), running.size()));
	}

	private void remove(List<Pod> some) {
		this.pods.stop(some);
		some.forEach((pod) -> this.away.add(diskOf(pod)));
	}

	/** Pods restart one after the other with another release, and then with the first. */
	private void rollBack() {
		Release first = this.pods.release();
		this.pods.deploy(Release.LEAST);
		roll();
		this.pods.deploy(first);
		roll();
	}

	/** New disks get all votes while logs are dropped, and restart with these logs. */
	private void awayWithDroppedLogs() {
		Release first = this.pods.release();
		this.pods.deploy(Release.LEAST);
		roll();
		List<Pod> old = this.pods.running();
		IntStream.range(0, Pods.VOTERS).forEach((more) -> this.pods.awaitReady(startEmpty()));
		old.forEach(this.pods::stop);
		this.pods.settle();
		this.pods.deploy(first);
		List<Pod> young = this.pods.running();
		young.forEach(this.pods::kill);
		young.forEach((pod) -> start(diskOf(pod)));
		Platform.pass(Duration.ofSeconds(15));
		old.forEach((pod) -> start(diskOf(pod)));
		this.pods.settle();
		remove(this.pods.running().subList(0, Math.max(0, this.pods.running().size() - Pods.MOST)));
	}

	private void roll() {
		for (Pod pod : this.pods.running()) {
			this.pods.stop(pod);
			this.pods.awaitReady(start(diskOf(pod)));
		}
	}

	private void pauseAndCrash() {
		List<Pod> voters = new ArrayList<>(this.pods.voters());
		this.pods.suspend(voters.remove(0), () -> {
			Platform.pass(this.platform.upTo(30));
			this.pods.kill(voters.get(0));
		});
		Platform.pass(this.platform.upTo(20));
		start(diskOf(voters.get(0)));
	}

	/** A pod in memory must not get the vote of one that stops. */
	private void addMemory() {
		remove(this.pods.running().subList(Pods.VOTERS, this.pods.running().size()));
		this.pods.settle();
		List<Pod> disks = this.pods.running();
		Pod memory = this.pods.start();
		this.pods.awaitReady(memory);
		this.pods.stop(disks.get(0));
		Platform.pass(Duration.ofSeconds(20));
		this.pods.running().forEach(this.pods::kill);
		restart(disks);
	}

}
