package io.omnipaxos.work.internal.state;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.work.Durable;
import io.omnipaxos.work.WorkStatus.State;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.state.WorkerCommand.LimitKeys;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The limits of {@link Durable#perKey} in the {@link WorkTable}: a {@link Gate} for each
 * key that has works. Keys are read from the stored arguments. So the order of the log
 * decides, however a work was started, and a new limit includes the works in the heap.
 */
public final class KeyLimits {

	/**
	 * So many works for each place of a key keep it busy until the {@code Refiller}
	 * brings more. Commands read this, so it must not change.
	 */
	public static final int LONG_QUEUE = 200;

	/** So many works of a key's queue return to the heap before their turn. */
	private static final int PREFETCHED = 20;

	private final Map<String, Keys> methods = new TreeMap<>();

	/**
	 * Returns the part of an argument that a path names. It is a null node if an object
	 * on the way is null.
	 */
	public static JsonNode find(String argument, String path) {
		JsonNode node = Values.TREES.readTree(argument);
		for (String name : path.isEmpty() ? new String[0] : path.split("\\.", -1)) {
			node = node.isNull() ? node : node.path(name);
		}
		return node;
	}

	public boolean has(LimitKeys limit) {
		Keys keys = this.methods.get(limit.method());
		return (keys != null) ? keys.path().equals(limit.path()) && keys.most() == limit.most() : limit.most() == 0;
	}

	/**
	 * Works that have begun get places also beyond the limit, because they can't give
	 * them back.
	 */
	void set(WorkTable table, LimitKeys limit, Applied at) {
		if (has(limit)) {
			return;
		}
		Keys before = this.methods.get(limit.method());
		if (before != null && limit.most() > 0 && before.path().equals(limit.path()) && table.queues != null
				&& (limit.most() > before.most() || !before.ids().allMatch(table.works()::containsKey))) {
			resize(table, before, limit, at);
			return;
		}
		Stream.ofNullable(before)
			.flatMap((keys) -> new TreeMap<>(keys.gates()).values().stream())
			.flatMap((gate) -> gate.queue.stream())
			.forEach((id) -> table.find(id, Comeback.RESUME));
		List<String> open = inOrder(table, limit.method());
		List<String> queued = open.stream().filter((id) -> !holders(id, table.work(id)).isEmpty()).toList();
		open.forEach((id) -> table.work(id).limitKey = null);
		open.forEach((id) -> table.outdate(table.work(id), at));
		this.methods.remove(limit.method());
		if (limit.most() > 0) {
			Keys keys = new Keys(limit.path(), limit.most(), new HashMap<>());
			this.methods.put(limit.method(), keys);
			Set<String> waiting = Set.copyOf(queued);
			for (String id : open) {
				Gate gate = keys.gate(table.work(id));
				((table.work(id).hasBegun() && !waiting.contains(id)) ? gate.running : gate.queue).add(id);
			}
			keys.gates().values().forEach((gate) -> gate.admit(limit.method(), at));
		}
		table.reassign(queued.stream().filter((id) -> table.work(id).state == State.WAITING).toList(), at);
	}

	/** The keys of the works that have left the heap are only known by their gates. */
	private void resize(WorkTable table, Keys keys, LimitKeys limit, Applied at) {
		this.methods.put(limit.method(), new Keys(keys.path(), limit.most(), keys.gates()));
		for (Gate gate : new TreeMap<>(keys.gates()).values()) {
			gate.atOnce = limit.most();
			admit(table, limit.method(), gate, at);
		}
	}

	private static void admit(WorkTable table, String method, Gate gate, Applied at) {
		for (String id : gate.admit(method, at)) {
			Work work = table.find(id, Comeback.RESUME);
			if (work != null) {
				table.resume(id, work, at);
			}
		}
		gate.queue.stream().limit(PREFETCHED).forEach((id) -> table.find(id, Comeback.LOAD));
	}

	/**
	 * A work that returns to the heap has no place if the limit was replaced meanwhile.
	 */
	void restore(String id, Work work) {
		Keys keys = this.methods.get(work.method);
		Gate gate = (keys != null) ? keys.gates().get(work.limitKey) : null;
		if (work.position == null && (gate == null || !(gate.running.contains(id) || gate.queue.contains(id)))) {
			work.limitKey = null;
		}
	}

	/** Lets a table that only serves a query see the gates of a method in another one. */
	void share(KeyLimits other, String method) {
		Optional.ofNullable(other.methods.get(method)).ifPresent((keys) -> this.methods.put(method, keys));
	}

	boolean hasLimit(String method) {
		return this.methods.containsKey(method);
	}

	/**
	 * Returns the works of a method that are in progress, those of each present key in
	 * their order.
	 */
	private List<String> inOrder(WorkTable table, String method) {
		Stream<String> known = Stream.ofNullable(this.methods.get(method))
			.flatMap(Keys::ids)
			.filter(table.works()::containsKey);
		Predicate<String> open = (id) -> {
			Work work = table.work(id);
			return work.method.equals(method) && !work.hasEnded() && work.state != State.FAILED
					&& work.position == null;
		};
		// Those that were started before the first worker has joined are still in their
		// order.
		Stream<String> early = Stream
			.concat(table.unassigned().stream(), table.queues(method::equals).flatMap(MethodQueue::ids))
			.filter(open);
		Stream<String> all = table.works()
			.keySet()
			.stream()
			.filter(open)
			.sorted(Comparator.<String>comparingLong((id) -> table.work(id).since).thenComparing((id) -> id));
		return Stream.concat(known, Stream.concat(early, all)).distinct().toList();
	}

	/**
	 * Returns whether a work may run, and queues it otherwise. One that is cancelled
	 * before its first step needs no place.
	 */
	boolean passes(String id, Work work, Applied at) {
		Keys keys = this.methods.get(work.method);
		if (keys == null) {
			return true;
		}
		Gate gate = keys.gate(work);
		return gate.passes(id, work.cancelling && !work.hasBegun()) || gate.admit(work.method, at).contains(id);
	}

	/** Gives the place of a work to the next one with its key. */
	void leave(WorkTable table, String id, Work work, Applied at) {
		Keys keys = this.methods.get(work.method);
		if (keys != null && work.limitKey != null) {
			Gate gate = keys.gate(work);
			gate.leave(id);
			admit(table, work.method, gate, at);
			if (gate.running.isEmpty()) {
				keys.gates().remove(work.limitKey);
			}
			work.limitKey = null;
		}
	}

	/**
	 * Returns the works for whose places one waits: none if it does not wait for its key.
	 */
	public Set<String> holders(String id, Work work) {
		Keys keys = this.methods.get(work.method);
		Gate gate = (keys != null) ? keys.gates().get(work.limitKey) : null;
		return (gate != null && gate.queue.contains(id)) ? new TreeSet<>(gate.running) : Set.of();
	}

	/**
	 * Returns the works of some methods that wait for their keys, also outside of the
	 * heap.
	 */
	public Stream<String> waiting(Predicate<String> methods) {
		return this.methods.entrySet()
			.stream()
			.filter((one) -> methods.test(one.getKey()))
			.flatMap((one) -> one.getValue().gates().values().stream())
			.flatMap((gate) -> gate.queue.stream());
	}

	/** Returns the digest of a work's key, unless its method has no limit for keys. */
	public @Nullable String digestOf(Work work) {
		Keys keys = this.methods.get(work.method);
		return (keys != null) ? keys.digestOf(work) : null;
	}

	public boolean hasLongQueue(String method, String digest) {
		Keys keys = this.methods.get(method);
		Gate gate = (keys != null) ? keys.gates().get(digest) : null;
		return gate != null && gate.queue.size() / gate.atOnce >= LONG_QUEUE;
	}

	/** Returns the key of a work as JSON, unless it has none or has ended. */
	public @Nullable String keyOf(Work work) {
		Keys keys = this.methods.get(work.method);
		return (keys != null && !work.hasEnded()) ? find(work.argument, keys.path()).toString() : null;
	}

	/**
	 * The limit of one method, and its gates by the digests of their keys, which may be
	 * long.
	 */
	private record Keys(String path, int most, Map<String, Gate> gates) {

		/** Returns the works of each key in their order. */
		Stream<String> ids() {
			return new TreeMap<>(this.gates).values()
				.stream()
				.flatMap((gate) -> Stream.concat(gate.running.stream().sorted(), gate.queue.stream()));
		}

		String digestOf(Work work) {
			byte[] key = find(work.argument, this.path).toString().getBytes(StandardCharsets.UTF_8);
			return UUID.nameUUIDFromBytes(key).toString();
		}

		Gate gate(Work work) {
			if (work.limitKey == null) {
				work.limitKey = digestOf(work);
			}
			Gate gate = this.gates.computeIfAbsent(work.limitKey, (first) -> new Gate());
			gate.atOnce = this.most;
			return gate;
		}

	}

}
