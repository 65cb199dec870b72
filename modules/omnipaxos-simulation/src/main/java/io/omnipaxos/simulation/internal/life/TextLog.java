package io.omnipaxos.simulation.internal.life;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;
import io.omnipaxos.node.Subscription;

/**
 * A log of texts on a server, and a reader that follows it from the start. It can return
 * all texts, including those of entries that were replaced by snapshots.
 */
final class TextLog {

	static final EntryType<String> TYPE = EntryType.of(String.class)
		.named("journal")
		.snapshots(new Binding(), Pages.class);

	private final ReplicatedLog<String> log;

	private final Archive archive;

	private final List<String> followed = new ArrayList<>();

	private final Subscription reader;

	TextLog(OmniPaxosNode node, Archive archive) {
		this.log = node.log(TYPE);
		this.archive = archive;
		this.reader = this.log.follow(0, (entry) -> add(entry, this.followed), FollowOptions.DEFAULT.named("reader"));
	}

	ReplicatedLog<String> log() {
		return this.log;
	}

	/**
	 * Reads the texts of the reader, after it has seen everything that was answered
	 * before.
	 */
	CompletableFuture<List<String>> readFollowed() {
		return this.reader.read(() -> ofClients(this.followed));
	}

	/** Reads the texts from the log itself. */
	CompletableFuture<List<String>> readStored() {
		return this.log.readBarrier().thenApplyAsync((barrier) -> ofClients(stored()));
	}

	private static List<String> ofClients(List<String> texts) {
		return texts.stream().filter((text) -> !Writer.hasWritten(text)).toList();
	}

	/** Reads the text of a decided entry, unless it was compacted. */
	CompletableFuture<Optional<String>> readAt(long index) {
		return this.log.awaitDecided(index + 1)
			.thenApplyAsync((decided) -> this.log.read(index)
				.map((entry) -> (entry instanceof LogEntry.Decided<String> found) ? found.value() : null));
	}

	/** Returns all texts that are decided on this server. */
	List<String> stored() {
		return storedBelow(this.log.indexes().decided());
	}

	/** Returns whether the reader has seen all of them. */
	boolean isFollowed() {
		return this.followed.equals(stored());
	}

	private List<String> storedBelow(long index) {
		List<String> texts = new ArrayList<>();
		this.log.read(0, index).orElseThrow().forEach((entry) -> add(entry, texts));
		return texts;
	}

	/**
	 * Copies the decided entries to the archive, and then trims them on all nodes, as
	 * soon as all have them. Does nothing if they were already replaced by a snapshot.
	 */
	CompletableFuture<Void> trim(OmniPaxosNode node) {
		long index = this.log.indexes().decided();
		this.archive.put(index, storedBelow(index));
		return CompletableFuture.supplyAsync(
				() -> (this.log.indexes().compacted() < index) ? node.trim(this.log.name(), index)
						: CompletableFuture.<Void>completedFuture(null),
				CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS))
			.thenCompose(Function.identity());
	}

	/**
	 * Adds the texts of an element. Those of a compacted part replace all previous ones.
	 */
	private void add(LogEntry<String> entry, List<String> texts) {
		if (entry instanceof LogEntry.Decided<String> decided) {
			texts.add(decided.value());
		}
		else if (entry instanceof LogEntry.Trimmed<String> trimmed) {
			texts.clear();
			texts.addAll(this.archive.get(trimmed.index()));
		}
		else if (entry instanceof LogEntry.Snapshotted<String> folded) {
			texts.clear();
			texts.addAll(this.archive.get(folded.base()));
			texts.addAll(((Pages) folded.snapshot()).texts());
		}
	}

	/**
	 * A snapshot of the log, which contains all texts, but not their indexes. Its cover
	 * takes more space than all entries, so that a disk may have enough space for the
	 * entries only.
	 */
	record Pages(List<String> texts, String cover) {

		private static final String COVER = " ".repeat(50_000);

		Pages(List<String> texts) {
			this(texts, COVER);
		}

	}

	private static final class Binding implements Snapshotter<String, Pages> {

		@Override
		public Pages create(List<String> entries) {
			return new Pages(List.copyOf(entries));
		}

		@Override
		public Pages merge(Pages base, Pages delta) {
			List<String> both = new ArrayList<>(base.texts());
			both.addAll(delta.texts());
			return new Pages(both);
		}

	}

}
