package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * What happens to a deployment with its logs in memory. In each change, a majority of the
 * voters ends in order or not at all, and a successor exists.
 *
 * @param platform its world
 * @param pods its instances, which have settled before each change
 * @param clients its clients
 */
record MemoryChanges(Platform platform, Pods pods, Clients clients) {

	List<Change> all() {
		return List.of(new Change("scale", () -> scale(1 + this.platform.random().nextInt(Pods.MOST))),
				new Change("update", this::update), new Change("rollback", this::rollBack),
				new Change("crash in an update", this::crashInUpdate), new Change("failed start", this::failStart),
				new Change("slow successor", this::stopBeforeSuccessor), new Change("crash", this::crash),
				new Change("cut", this::cut), new Change("pause and crash", this::pauseAndCrash),
				new Change("pause in an update", this::pauseInUpdate), new Change("drain", this::drain),
				new Change("lost machine", this::loseMachine), new Change("other stage", this::shareAddress),
				new Change("last holder away", this::loseLastHolder),
				new Change("last holder stops", this::stopLastHolder),
				new Change("cut before a successor", this::cutBeforeSuccessor));
	}

	private void scale(int size) {
		List<Pod> running = this.pods.running();
		this.platform.happens("scale to " + size);
		IntStream.range(running.size(), size).forEach((more) -> this.pods.start());
		this.pods.stop(running.subList(Math.min(size, running.size()), running.size()));
	}

	/** The crash of one of two voters is enough to lose the log. */
	private void needAtLeast(int size) {
		if (this.pods.running().size() < size) {
			scale(size);
			this.pods.settle();
		}
	}

	private void update() {
		this.pods.deploy(Release.random(this.platform.random()));
		replace(this.pods.running());
	}

	/** As a platform does: the next pod starts while the previous one is stopping. */
	private void replace(List<Pod> old) {
		for (Pod pod : old) {
			this.pods.awaitReady(this.pods.start());
			this.pods.beginToStop(pod);
		}
		this.pods.awaitEnd(old);
	}

	/** The logs that only the first release has stay, as one of its pods does. */
	private void rollBack() {
		needAtLeast(2);
		Release first = this.pods.release();
		List<Pod> old = this.pods.running();
		this.pods.deploy(Release.random(this.platform.random()));
		replace(old.subList(0, 1 + this.platform.random().nextInt(old.size() - 1)));
		Platform.pass(this.platform.upTo(15));
		this.pods.deploy(first);
		replace(this.pods.running().stream().filter((pod) -> !old.contains(pod)).toList());
	}

	/** The last pod of the previous release must not have had the only vote. */
	private void crashInUpdate() {
		needAtLeast(Pods.VOTERS);
		List<Pod> old = this.pods.running();
		Release next = Release.random(this.platform.random());
		this.pods.deploy(next);
		replace(old.subList(1, old.size()));
		Platform.pass(Duration.ofSeconds(5));
		this.pods.kill(old.get(0));
		Release.OPTIONAL.stream()
			.filter((log) -> old.get(0).template().release().logs().contains(log) && !next.logs().contains(log))
			.forEach(this.pods::mayBeLost);
		this.pods.start();
	}

	/**
	 * Leaves one pod with the optional logs, and chooses a release with them again.
	 * @return that pod
	 */
	private Pod dropLogsFromAllButOne() {
		needAtLeast(Pods.VOTERS);
		if (!this.pods.release().equals(Release.FULL)) {
			this.pods.deploy(Release.FULL);
			replace(this.pods.running());
			this.pods.settle();
		}
		List<Pod> old = this.pods.running();
		this.pods.deploy(Release.LEAST);
		replace(old.subList(1, old.size()));
		Platform.pass(Duration.ofSeconds(5));
		this.pods.deploy(Release.FULL);
		return old.get(0);
	}

	/** The next release must not start the logs of a pod that is away a second time. */
	private void loseLastHolder() {
		Pod holder = dropLogsFromAllButOne();
		List<Pod> others = this.pods.running().stream().filter((pod) -> !pod.equals(holder)).toList();
		Runnable update = () -> {
			Platform.pass(this.platform.upTo(20));
			IntStream.range(0, Pods.VOTERS).forEach((more) -> this.pods.start());
			Platform.pass(Duration.ofSeconds(30));
			this.pods.stop(others);
			Platform.pass(this.platform.upTo(20));
		};
		if (this.platform.random().nextBoolean()) {
			this.pods.cut(List.of(holder), update);
		}
		else {
			this.pods.suspend(holder, update);
		}
	}

	private void stopLastHolder() {
		Pod holder = dropLogsFromAllButOne();
		List<Pod> others = this.pods.running().stream().filter((pod) -> !pod.equals(holder)).toList();
		Pod successor = this.pods.start(this.pods.template(null).startingIn(Duration.ZERO, Duration.ofSeconds(40)));
		this.platform.await(successor + " has joined", successor::hasLogs);
		this.pods.stop(holder);
		this.pods.awaitReady(successor);
		replace(others);
	}

	/**
	 * The last holder has waited for over a quarter of its timeout when it is cut off.
	 */
	private void cutBeforeSuccessor() {
		Pod holder = dropLogsFromAllButOne();
		List<Pod> others = this.pods.running().stream().filter((pod) -> !pod.equals(holder)).toList();
		Template slow = this.pods.template(null).startingIn(Pods.DISCOVERY.plusSeconds(9), Duration.ZERO);
		Pod successor = this.pods.start(slow, this.platform.unusedAddress());
		Platform.pass(Pods.DISCOVERY);
		this.pods.beginToStop(holder);
		Platform.pass(Duration.ofSeconds(6));
		this.pods.cut(List.of(holder), () -> Platform.pass(this.platform.upTo(1)));
		this.pods.awaitEnd(List.of(holder));
		this.pods.awaitReady(successor);
		replace(others);
	}

	/** A bean fails, or the platform kills a start that takes too long. */
	private void failStart() {
		if (this.platform.random().nextBoolean()) {
			scale(1);
			this.pods.settle();
		}
		Template failing = this.pods.template(null).startingIn(Duration.ZERO, Duration.ofHours(1));
		Pod pod = this.pods.start(failing);
		Platform.pass(this.platform.upTo(15));
		if (this.platform.random().nextBoolean()) {
			this.pods.stop(pod);
		}
		else {
			this.pods.kill(pod);
		}
	}

	/** All pods stop while the next one is still starting, before or after its node. */
	private void stopBeforeSuccessor() {
		List<Pod> old = this.pods.running();
		Template slow = this.pods.template(null).startingIn(this.platform.upTo(15), this.platform.upTo(40));
		this.pods.start(slow, this.platform.unusedAddress());
		Platform.pass(Pods.DISCOVERY);
		this.pods.stop(old);
	}

	private void crash() {
		needAtLeast(Pods.VOTERS);
		this.pods.kill(this.platform.anyOf(this.pods.running()));
		Platform.pass(this.platform.random().nextBoolean() ? Duration.ZERO : this.platform.upTo(20));
		this.pods.start();
	}

	private void cut() {
		this.pods.cut(List.of(this.platform.anyOf(this.pods.running())), () -> Platform.pass(this.platform.upTo(20)));
	}

	/** No other pod can take the vote of the one that is away. */
	private void pauseAndCrash() {
		scale(Pods.VOTERS);
		this.pods.settle();
		List<Pod> voters = new ArrayList<>(this.pods.running());
		this.pods.suspend(voters.remove(this.platform.random().nextInt(voters.size())), () -> {
			Platform.pass(this.platform.upTo(30));
			this.pods.kill(this.platform.anyOf(voters));
		});
		this.pods.start();
	}

	private void pauseInUpdate() {
		needAtLeast(Pods.VOTERS);
		List<Pod> others = new ArrayList<>(this.pods.running());
		Pod away = others.remove(this.platform.random().nextInt(others.size()));
		this.pods.suspend(away, () -> {
			replace(others);
			Platform.pass(this.platform.upTo(90));
		});
	}

	/** The pods of one machine stop together, and others start at the same time. */
	private void drain() {
		List<Pod> drained = onAnyMachine();
		if (drained.size() == this.pods.running().size()) {
			this.pods.awaitReady(this.pods.start());
		}
		drained.forEach(this.pods::beginToStop);
		drained.stream().skip(1).forEach((pod) -> this.pods.start());
		this.pods.awaitEnd(drained);
	}

	private void loseMachine() {
		needAtLeast(Pods.MOST - 1);
		if (this.pods.running().stream().map((pod) -> pod.template().machine()).distinct().count() >= Pods.VOTERS) {
			List<Pod> lost = onAnyMachine();
			lost.forEach(this.pods::kill);
			lost.forEach((pod) -> this.pods.start());
		}
	}

	private List<Pod> onAnyMachine() {
		String machine = this.platform.anyOf(this.pods.running()).template().machine();
		return this.pods.running().stream().filter((pod) -> pod.template().machine().equals(machine)).toList();
	}

	/** A deployment with the same name and secret gets the address of a pod. */
	private void shareAddress() {
		needAtLeast(2);
		Pods stage = new Pods(this.platform, 1, false);
		stage.start(stage.template(null), this.platform.unusedAddress());
		stage.settle();
		Clients testers = new Clients(this.platform, stage, "trial");
		testers.check();
		this.pods.stop(this.platform.anyOf(this.pods.running()));
		stage.start(stage.template(null), this.platform.lastReleased());
		stage.settle();
		Platform.pass(this.platform.upTo(20));
		testers.check();
		this.clients.check();
		stage.stop(stage.running());
	}

}
