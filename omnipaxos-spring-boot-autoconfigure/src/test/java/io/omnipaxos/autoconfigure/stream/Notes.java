package io.omnipaxos.autoconfigure.stream;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

import com.fasterxml.jackson.annotation.JsonView;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;

/** The snapshot of a log of notes: the latest text of each owner. */
record Notes(Map<String, String> texts) {

	static final EntryType<Note> TYPE = EntryType.of(Note.class).snapshots(new Snapshotter<Note, Notes>() {

		@Override
		public Notes create(List<Note> entries) {
			Map<String, String> texts = new TreeMap<>();
			entries.forEach((note) -> texts.put(note.owner(), note.latestText()));
			return new Notes(texts);
		}

		@Override
		public Notes merge(Notes base, Notes delta) {
			Map<String, String> texts = new TreeMap<>(base.texts);
			texts.putAll(delta.texts);
			return new Notes(texts);
		}

	}, Notes.class);

	/** Returns the stream of one owner, whose view changes the snapshot that it gets. */
	static ChangeStream<Note> of(String owner, ReplicatedLog<Note> log) {
		return ChangeStream.of(log).filter((note) -> note.owner().equals(owner)).mapSnapshot(Notes.class, (all) -> {
			all.texts.keySet().retainAll(Set.of(owner));
			return all;
		});
	}

	/** Leaves a snapshot of some megabytes, which the buffers of no socket can take. */
	static void fill(ReplicatedLog<Note> log, int megabytes) {
		log.appendAll(IntStream.range(0, 2 * megabytes)
			.mapToObj((number) -> new Note("owner " + number, "x".repeat(500_000)))
			.toList()).join();
		log.snapshot(true).join();
	}

	record Note(@JsonView(Owners.class) String owner, @JsonView(Note.class) String latestText) {
	}

	/** The view of a note without its text. */
	interface Owners {

	}

}
