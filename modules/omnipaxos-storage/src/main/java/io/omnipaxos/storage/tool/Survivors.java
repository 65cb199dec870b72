package io.omnipaxos.storage.tool;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import io.omnipaxos.storage.internal.move.MoveStage;

/**
 * The remaining storages of a cluster, which are moved together.
 * <p>
 * The first one is the original of a {@link Move}: it alone chooses the copy. The others
 * get each of its marks before it does, so none of them can start or be cancelled once a
 * copy is chosen. Their marks have another number, with which they can't choose one.
 */
final class Survivors implements AutoCloseable {

	private final List<Survivor> all = new ArrayList<>();

	private final MoveMark mark;

	/**
	 * Opens storages, and changes nothing.
	 * @throws StorageException if they can't be moved together
	 */
	Survivors(List<Place> places) {
		if (Set.copyOf(places).size() < places.size()) {
			throw new IllegalArgumentException("Name each storage once: " + places);
		}
		try {
			places.forEach((place) -> this.all.add(Survivor.open(place)));
			NodeIdentity found = first().data().identity();
			this.mark = MoveMark.of(found).orElseGet(() -> MoveMark.begin(found));
			this.all.forEach(this::check);
		}
		catch (RuntimeException ex) {
			close();
			throw ex;
		}
	}

	private void check(Survivor one) {
		NodeIdentity identity = one.data().identity();
		MoveMark found = MoveMark.of(identity).orElseGet(() -> MoveMark.begin(identity));
		if (found.stage() == MoveStage.ARRIVING) {
			throw refusal("%s is an incomplete copy. Move its original".formatted(one.place()));
		}
		if (!found.cluster().equals(this.mark.cluster())) {
			throw refusal("%s belongs to cluster %s, and %s to cluster %s".formatted(one.place(), found.cluster(),
					first().place(), this.mark.cluster()));
		}
		List<Place> twins = this.all.stream()
			.filter((other) -> other.node().equals(one.node()))
			.map(Survivor::place)
			.toList();
		if (twins.size() > 1) {
			throw refusal("%s are storages of the same node. Name only its latest one".formatted(twins));
		}
		boolean moved = found.stage() == MoveStage.LEFT || this.mark.stage() == MoveStage.LEFT;
		if (moved && !one.equals(first()) && !found.equals(markOfOthers(MoveStage.LEFT))) {
			throw refusal(
					"%s was already moved. To complete that move, repeat its command with the same order of storages"
						.formatted(((found.stage() == MoveStage.LEFT) ? one : first()).place()));
		}
	}

	private static StorageException refusal(String reason) {
		return new StorageException(reason + ". Nothing was changed", null);
	}

	Survivor first() {
		return this.all.get(0);
	}

	/** Returns the name under which the cluster has run. */
	String cluster() {
		return first().place().clusterOf(original());
	}

	List<Place> places() {
		return this.all.stream().map(Survivor::place).toList();
	}

	/**
	 * Returns the mark that the first storage had, or the one with which its move begins.
	 */
	MoveMark mark() {
		return this.mark;
	}

	/**
	 * Returns the identity of the first storage, without a mark. It has the highest
	 * format level of all, as the first one may have been away when the level rose.
	 */
	NodeIdentity original() {
		int level = this.all.stream().mapToInt((one) -> one.data().identity().formatLevel()).max().orElseThrow();
		return this.mark.removedFrom(first().data().identity()).withFormatLevel(level);
	}

	/** Marks all storages, the first one last. */
	void mark(MoveMark next) {
		for (Survivor other : this.all.subList(1, this.all.size())) {
			other.data().identify(markOfOthers(next.stage()).on(other.data().identity()));
		}
		first().data().identify(next.on(original()));
	}

	private MoveMark markOfOthers(MoveStage stage) {
		return new MoveMark(this.mark.cluster(), stage, MoveMark.numberOf(this.mark.id()), null);
	}

	/** Returns how often each log has begun or ended, as far as any storage knows. */
	Map<String, Integer> knownLogs() {
		Map<String, Integer> known = new TreeMap<>();
		this.all.forEach(
				(one) -> one.data().storage().knownLogs().forEach((log, count) -> known.merge(log, count, Math::max)));
		return known;
	}

	/**
	 * Merges the logs, and says what is kept and what may be lost.
	 * @param alone whether the user accepts a loss
	 * @throws StorageException if there may be one otherwise
	 */
	List<MergedLog> merge(PrintStream out, boolean alone) {
		Set<String> names = new TreeSet<>();
		this.all.forEach((one) -> names.addAll(one.logs().storages().keySet()));
		List<MergedLog> logs = names.stream().map((name) -> new MergedLog(name, this.all)).toList();
		logs.forEach((log) -> out.println(log.describe()));
		List<String> missing = knownLogs().entrySet()
			.stream()
			.filter((log) -> log.getValue() % 2 == 1 && !names.contains(log.getKey()))
			.map(Map.Entry::getKey)
			.toList();
		missing.forEach((log) -> out.printf("Log %s is lost: only other storages have it%n", log));
		if (!alone && (!missing.isEmpty() || logs.stream().anyMatch((log) -> log.doubt().isPresent()))) {
			throw refusal("Confirmed writes may be lost. Name the storages of more nodes. If those are lost"
					+ " permanently, add --alone, and never start them again");
		}
		return logs;
	}

	@Override
	public void close() {
		this.all.forEach(Survivor::close);
	}

}
