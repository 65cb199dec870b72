package io.omnipaxos.orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import static org.assertj.core.api.Assertions.assertThat;

/** A change of one class that only does harm in some orders of its threads. */
enum Race {

	/** Looks for work before it gives up its role, and so misses an input or the stop. */
	INBOX(Scenario.INBOX, "Inbox", "An input is left waiting|DeadlockException",
			"this.worker.set(null); VarHandle.fullFence(); if (hasWork()) {",
			"boolean work = hasWork(); this.worker.set(null); if (work) {"),

	/** Counts the wakes after the turn. */
	WATCH_POOL(Scenario.WATCHES, "WatchPool", "A watch is not woken",
			"long handled = this.wakes.get(); boolean due = turn();",
			"boolean due = turn(); long handled = this.wakes.get();"),

	/** Wakes the waiting watches before it frees the budget. */
	SNAPSHOT_BUDGET(Scenario.WATCHES, "SnapshotBudget", "A watch is not woken",
			"synchronized void release(long bytes) { this.used -= bytes; this.waiting.forEach(Carrier::wake);", """
					void release(long bytes) {
						synchronized (this) { this.waiting.forEach(Carrier::wake); }
						synchronized (this) { this.used -= bytes; }"""),

	/** Wakes the next watch before it frees the storage. */
	WATCH_READS(Scenario.WATCHES, "WatchReads", "A watch is not woken", "synchronized void release() {", """
			void release() {
				synchronized (this) { this.taken = false; callNext(); this.taken = true; }
				synchronized (this) { this.taken = false; }
			}
			void replaced() {"""),

	/** Expects to have its subscription when the first entry arrives. */
	FEED_WATCHER(Scenario.SHARED_STREAM, "FeedWatcher", "A watch stays open",
			"this.watch.thenAccept(Subscription::close);", "if (this.watch.isDone()) { this.watch.join().close(); }"),

	/** Gives up its lock between reading and writing. */
	ROOM(Scenario.SHARED_STREAM, "Room", "The room is miscounted|A client lacks an event",
			"synchronized boolean tryExchange(long reserved, long bytes) { free(reserved); return tryTake(bytes);", """
					boolean tryExchange(long reserved, long bytes) {
						long before;
						synchronized (this) { before = this.used; }
						synchronized (this) { this.used = before - reserved; return tryTake(bytes); }"""),

	/** Counts its clients before it refuses new ones. */
	STREAM_HUB(Scenario.STOPPING_STREAM, "StreamHub", "A client outlives the stop",
			"this.stopped = true; if (this.admitted.get() > 0) {",
			"int count = this.admitted.get(); this.stopped = true; if (count > 0) {"),

	/** Reports a write before it is made. */
	STORAGE_WRITER(Scenario.WRITER, "StorageWriter", "A write returns before it is made",
			"write(ops); written.complete(null);", "written.complete(null); write(ops);");

	final Scenario scenario;

	/** A pattern for the failure that it causes. */
	final String symptom;

	private final String type;

	private final String correct;

	private final String faulty;

	Race(Scenario scenario, String type, String symptom, String correct, String faulty) {
		this.scenario = scenario;
		this.type = type;
		this.symptom = symptom;
		this.correct = correct;
		this.faulty = faulty;
	}

	/** Writes a copy of the class that has this race, and returns that file. */
	Path plantIn(Path directory) throws IOException {
		Path source = this.scenario.sourceOf(this.type);
		Matcher place = Pattern
			.compile(Stream.of(this.correct.split(" ")).map(Pattern::quote).collect(Collectors.joining("\\s+")))
			.matcher(Files.readString(source));
		assertThat(place.results().count()).as("Places in %s with '%s'", source, this.correct).isOne();
		return Files.writeString(directory.resolve(source.getFileName()),
				place.replaceFirst(Matcher.quoteReplacement(this.faulty)));
	}

}
