package io.omnipaxos.simulation.internal.founding;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.omnipaxos.core.ReplicaStatus.PeerStatus;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import org.jspecify.annotations.Nullable;

/** A deployment: instances whose addresses a discovery names some time later. */
final class Pods {

	static final int VOTERS = 3;

	static final int MOST = 6;

	static final Duration REPLACE_AFTER = Duration.ofSeconds(10);

	/** Until discovery names a pod, and the others have looked it up. */
	static final Duration DISCOVERY = Duration.ofSeconds(6);

	private static final List<String> MACHINES = List.of("a", "b", "c", "d");

	private final Platform platform;

	private final int founders;

	private final boolean small;

	private final List<Pod> running = new ArrayList<>();

	/** Logs whose last pod has crashed. An operator lets them start empty. */
	private final Set<String> lost = new TreeSet<>();

	/** Pods that are cut off from all others, also from those that start later. */
	private List<Pod> cutOff = List.of();

	private Release release;

	private List<String> named = List.of();

	private boolean unknown;

	/**
	 * Creates a deployment without pods.
	 * @param small whether the logs soon reach their limits
	 */
	Pods(Platform platform, int founders, boolean small) {
		this.platform = platform;
		this.founders = founders;
		this.small = small;
		this.release = Release.random(platform.random());
	}

	int founders() {
		return this.founders;
	}

	boolean isSmall() {
		return this.small;
	}

	Release release() {
		return this.release;
	}

	/** Sets the release of the pods that start from now on. */
	void deploy(Release next) {
		this.platform.happens("release " + next);
		this.release = next;
	}

	void mayBeLost(EntryType<?> log) {
		this.lost.add(log.name());
	}

	boolean acceptsLossOf(List<String> logs) {
		return this.lost.containsAll(logs);
	}

	/** Returns the running instances, the oldest first. */
	List<Pod> running() {
		return List.copyOf(this.running);
	}

	/** Returns the instances that take requests. */
	List<Pod> serving() {
		return this.running.stream().filter((pod) -> pod.node() != null && !pod.isEnding()).toList();
	}

	/** Returns a pod of the present release, on any machine. */
	Template template(Template.@Nullable Disk disk) {
		return new Template(this.release, this.platform.anyOf(MACHINES), disk, Duration.ZERO, this.platform.upTo(2));
	}

	/** Starts a pod with its logs in memory. */
	Pod start() {
		return start(template(null));
	}

	Pod start(Template template) {
		return start(template, this.platform.newAddress());
	}

	Pod start(Template template, String address) {
		Pod pod = new Pod(this.platform, this, template, address);
		this.platform.started(pod);
		this.running.add(pod);
		cutOffFrom(pod);
		this.platform.happens("%s starts on %s".formatted(pod, template.machine()));
		name();
		return pod;
	}

	void awaitReady(Pod pod) {
		this.platform.await(pod + " is ready", pod::isReady);
	}

	/** Stops an instance, which is named until it has ended. */
	void stop(Pod pod) {
		this.platform.happens("%s stops".formatted(pod));
		pod.stop();
		ended(pod, "has ended");
	}

	void beginToStop(Pod pod) {
		this.platform.people().start("stop", () -> stop(pod));
	}

	/** Stops instances at the same time. */
	void stop(List<Pod> some) {
		some.forEach(this::beginToStop);
		awaitEnd(some);
	}

	void awaitEnd(List<Pod> some) {
		this.platform.await(some + " have ended", () -> Collections.disjoint(some, this.running));
	}

	void kill(Pod pod) {
		pod.kill();
		ended(pod, "is killed");
	}

	private void ended(Pod pod, String how) {
		this.platform.happens("%s %s".formatted(pod, how));
		this.running.remove(pod);
		this.platform.ended(pod);
		name();
	}

	/** Discovery learns of changes some time later. */
	private void name() {
		this.platform.people()
			.at(this.platform.upTo(3), () -> this.named = this.running.stream().map(Pod::address).toList());
	}

	/** Sets whether discovery fails. */
	void setUnknown(boolean fails) {
		this.platform.happens(fails ? "discovery fails" : "discovery works");
		this.unknown = fails;
	}

	boolean isDiscovered() {
		return !this.unknown;
	}

	/** Returns what discovery names. */
	Collection<String> named() throws IOException {
		if (this.unknown) {
			throw new IOException("The name server does not answer");
		}
		return this.named;
	}

	/** Cuts the links between some pods and the others. */
	void cut(List<Pod> some, Runnable meanwhile) {
		this.platform.happens("%s are cut off".formatted(some));
		this.cutOff = some;
		this.running.stream().filter((pod) -> !some.contains(pod)).forEach(this::cutOffFrom);
		meanwhile.run();
		this.cutOff = List.of();
		this.platform.network().mend();
		this.platform.happens("all links work");
	}

	private void cutOffFrom(Pod other) {
		for (Pod one : this.cutOff) {
			this.platform.network().cut(one.pid(), other.pid());
			this.platform.network().cut(other.pid(), one.pid());
		}
	}

	void suspend(Pod pod, Runnable meanwhile) {
		this.platform.happens("%s is suspended".formatted(pod));
		pod.suspend(this.platform.random().nextBoolean());
		meanwhile.run();
		pod.resume();
		this.platform.happens("%s continues".formatted(pod));
	}

	/** Returns the pods that vote, once the deployment has settled. */
	List<Pod> voters() {
		List<NodeId> voters = Objects.requireNonNull(this.running.get(0).node()).configuration().nodes();
		return this.running.stream().filter((pod) -> voters.contains(pod.pid())).toList();
	}

	/** Waits until all are ready, and enough of them vote, on as many machines as can. */
	void settle() {
		this.platform.await("all instances vote, or follow", this::isSettled);
		this.running.get(0)
			.template()
			.release()
			.logs()
			.stream()
			.filter((log) -> !this.running.get(0).ask((node) -> node.isAwaited(log.name())))
			.forEach((log) -> this.lost.remove(log.name()));
	}

	private boolean isSettled() {
		if (!this.running.stream().allMatch((pod) -> pod.isReady() && !pod.isEnding())) {
			return false;
		}
		List<Pod> voters = voters();
		Set<NodeId> nodes = voters.stream().map(Pod::pid).collect(Collectors.toCollection(TreeSet::new));
		List<Pod> disks = this.running.stream().filter((pod) -> pod.template().disk() != null).toList();
		List<Pod> eligible = (disks.size() >= VOTERS) ? disks : this.running;
		return eligible.containsAll(voters) && voters.size() == Math.min(VOTERS, eligible.size())
				&& machines(voters) == Math.min(VOTERS, machines(eligible))
				&& this.running.stream().allMatch((pod) -> pod.ask((node) -> follows(node, nodes)));
	}

	private static long machines(List<Pod> pods) {
		return pods.stream().map((pod) -> pod.template().machine()).distinct().count();
	}

	private boolean follows(OmniPaxosNode node, Set<NodeId> voters) {
		for (ReplicatedLog<?> log : node.logs()) {
			if (log.status().peers().stream().anyMatch(PeerStatus::holdsAnotherLog)) {
				this.platform.fail("Log %s has begun twice".formatted(log.name()));
			}
			// A log only begins if there is room for its first entry.
			if (!(this.small && node.isAwaited(log.name())) && !(log.status().connectivity().leader()
					&& voters.equals(new TreeSet<>(log.status().configuration().nodes())))) {
				return false;
			}
		}
		return true;
	}

}
