package io.omnipaxos.simulation.internal.founding;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;

/** Append to the logs of a deployment, and know which entries it has confirmed. */
final class Clients {

	private final Platform platform;

	private final Pods pods;

	/** Begins each entry, so that one of another deployment is recognised. */
	private final String name;

	private final Map<String, Set<String>> confirmed = new HashMap<>();

	private Predicate<Pod> trusted = (pod) -> true;

	private int entries;

	Clients(Platform platform, Pods pods, String name) {
		this.platform = platform;
		this.pods = pods;
		this.name = name;
	}

	/** Starts a client, after a delay. */
	void start(EntryType<String> log, Duration delay, int longestPauseMillis) {
		SplittableRandom random = this.platform.random().split();
		this.platform.people().startIn(delay, this.name, () -> {
			while (true) {
				List<Pod> serving = serving(log);
				if (!serving.isEmpty()) {
					append(serving.get(random.nextInt(serving.size())), log);
				}
				Platform.pass(Duration.ofMillis(random.nextInt(longestPauseMillis)));
			}
		});
	}

	/** Expects only the entries that are sent to these pods from now on to be kept. */
	void trust(Predicate<Pod> some) {
		this.trusted = some;
	}

	private List<Pod> serving(EntryType<String> log) {
		return this.pods.serving().stream().filter((pod) -> pod.template().release().logs().contains(log)).toList();
	}

	/** Returns whether the pod has confirmed a new entry. */
	boolean append(Pod pod, EntryType<String> log) {
		String text = this.name + ++this.entries;
		Set<String> answers = this.trusted.test(pod) ? confirmed(log) : new HashSet<>();
		try {
			Objects.requireNonNull(pod.node()).log(log).append(text).get(2, TimeUnit.SECONDS);
			return answers.add(text);
		}
		catch (ExecutionException | TimeoutException ex) {
			return false;
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private Set<String> confirmed(EntryType<String> log) {
		return this.confirmed.computeIfAbsent(log.name(), (unknown) -> new TreeSet<>());
	}

	/** Expects no more entries of the logs that no pod has any more. */
	void forgetDroppedLogs() {
		Release.OPTIONAL.stream()
			.filter((log) -> serving(log).isEmpty())
			.forEach((log) -> this.confirmed.remove(log.name()));
	}

	/** Checks that each pod has each confirmed entry once, and takes more. */
	void check() {
		for (Pod pod : this.pods.running()) {
			OmniPaxosNode node = Objects.requireNonNull(pod.node());
			for (EntryType<String> log : pod.template().release().logs()) {
				if (!pod.ask((own) -> own.isAwaited(log.name())) || !confirmed(log).isEmpty()) {
					check(pod, node.log(log), new TreeSet<>(confirmed(log)));
				}
			}
			if (!this.pods.isSmall()) {
				this.platform.await(pod + " takes writes", () -> append(pod, Release.ORDERS));
			}
		}
	}

	private void check(Pod pod, ReplicatedLog<String> log, Set<String> expected) {
		try {
			log.readBarrier().get(10, TimeUnit.SECONDS);
		}
		catch (ExecutionException | TimeoutException | InterruptedException ex) {
			this.platform.fail("%s does not read log %s: %s".formatted(pod, log.name(), ex));
			return;
		}
		List<String> texts = new ArrayList<>();
		log.read(0, log.indexes().decided()).orElse(List.of()).forEach((entry) -> {
			if (entry instanceof LogEntry.Decided<String> decided) {
				texts.add(decided.value());
			}
		});
		Set<String> once = new HashSet<>(texts);
		if (once.size() < texts.size() || !texts.stream().allMatch((text) -> text.startsWith(this.name))) {
			this.platform.fail("%s has entries twice, or those of another deployment".formatted(pod));
		}
		expected.removeAll(once);
		if (!expected.isEmpty()) {
			this.platform.fail("%s lacks %d confirmed entries of log %s, such as %s".formatted(pod, expected.size(),
					log.name(), expected.iterator().next()));
		}
	}

}
