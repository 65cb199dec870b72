package io.omnipaxos.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.omnipaxos.core.LogEntry;

import static io.omnipaxos.node.TestCluster.resultOf;

/** Remembers what it has received. */
final class RecordingWatcher implements Watcher<String> {

	final List<LogEntry<String>> entries = new CopyOnWriteArrayList<>();

	volatile String position = "";

	/** Watches a log up to its present end. */
	static RecordingWatcher of(ReplicatedLog<String> log, String position) {
		RecordingWatcher watcher = new RecordingWatcher();
		try (Subscription watch = log.watch(position, watcher)) {
			resultOf(watch.read(watch::position));
		}
		return watcher;
	}

	@Override
	public void onEntry(LogEntry<String> entry, String next) {
		this.entries.add(entry);
		this.position = next;
	}

}
