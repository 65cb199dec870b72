package io.omnipaxos.test.membership;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.test.internal.simulation.WholeContentFolder;
import org.jspecify.annotations.Nullable;

/**
 * The log that was actually decided. All nodes have to agree with it, in any
 * configuration.
 */
final class DecidedLog {

	private final TreeMap<Long, Entry> entries = new TreeMap<>();

	private final Map<ProposalId, Long> places = new HashMap<>();

	private final Set<ProposalId> refused = new HashSet<>();

	/** The first configuration, and those in decided stop-signs. */
	private final TreeMap<Integer, ClusterConfig> configurations = new TreeMap<>();

	/** The last stop-sign, and the following index. */
	private @Nullable Membership named;

	private long begin;

	/**
	 * Configurations in which changes without a restart were requested. Each may only end
	 * that one.
	 */
	private final Map<ProposalId, ClusterConfig> askedIn = new HashMap<>();

	/** Highest decided index that was reported to any owner. */
	private long reported;

	DecidedLog(ClusterConfig first) {
		this.configurations.put(first.configurationId(), first);
	}

	int size() {
		return this.entries.size();
	}

	long reported() {
		return this.reported;
	}

	ClusterConfig latest() {
		return this.configurations.lastEntry().getValue();
	}

	List<ClusterConfig> configurations() {
		return List.copyOf(this.configurations.values());
	}

	void noticed(Notice notice) {
		if (notice instanceof Notice.Decided decided) {
			long index = decided.from();
			for (Entry entry : decided.entries()) {
				decide(index++, entry);
			}
			this.reported = Math.max(this.reported, index);
		}
		else if (notice instanceof Notice.ProposalRefused refusal) {
			this.refused.add(refusal.id());
			check(!this.places.containsKey(refusal.id()), "%s is refused, and decided", refusal.id());
		}
		else if (notice instanceof Notice.MessageRefused refused) {
			check(refused.nonsense().equals(Notice.MessageRefused.ANOTHER_LOG), "a node says what makes no sense: %s",
					notice);
		}
	}

	private void decide(long index, Entry entry) {
		Entry before = this.entries.putIfAbsent(index, entry);
		check(before == null || before.equals(entry), "%s is decided at %d, where %s is", entry, index, before);
		Long place = this.places.putIfAbsent(entry.id(), index);
		check(place == null || place == index, "%s is decided at %s and %d", entry, place, index);
		check(!this.refused.contains(entry.id()), "%s was refused, and is decided", entry);
		if (before == null && entry instanceof Entry.StopSign stopSign && !stopSign.next().isSameAs(latest())) {
			ClusterConfig next = stopSign.next();
			check(next.configurationId() > latest().configurationId(), "%s follows %s", next, latest());
			ClusterConfig known = this.askedIn.getOrDefault(entry.id(), latest());
			check(known.isSameAs(latest()), "%s ends %s, and was to end %s", entry, latest(), known);
			this.configurations.put(next.configurationId(), next);
			this.named = stopSign.membership();
			this.begin = index + 1;
		}
	}

	/** Records the configuration of a node that has requested a change of members. */
	void mayFollow(ProposalId id, ClusterConfig present) {
		this.askedIn.put(id, present);
	}

	/** Whether the last stop-sign names the storage of a node. */
	boolean isNamed(NodeId node) {
		return this.named != null && this.named.storages().containsKey(node);
	}

	/** Returns the first index of the latest configuration. */
	long begin() {
		return this.begin;
	}

	/** Checks that a disk only contains entries as decided that are. */
	void mustCover(Storage disk) {
		StoredState stored = disk.load();
		if (stored.snapshot() != null) {
			long from = stored.snapshot().id().base();
			Payload snapshot = disk.snapshot(stored.snapshot().id(), 0, Integer.MAX_VALUE);
			List<String> folded = texts(from, stored.compactedIndex());
			check(WholeContentFolder.entries(snapshot).equals(folded), "%s is the snapshot of %s", snapshot, folded);
		}
		long index = stored.compactedIndex();
		for (Entry entry : disk.entries(index, stored.decidedIndex(), Long.MAX_VALUE)) {
			decide(index++, entry);
		}
	}

	private List<String> texts(long from, long to) {
		return this.entries.subMap(from, to).values().stream().map(DecidedLog::text).filter(Objects::nonNull).toList();
	}

	/** Returns how often a text was decided. */
	long count(String text) {
		return this.entries.values().stream().filter((entry) -> text.equals(text(entry))).count();
	}

	private static @Nullable String text(Entry entry) {
		return (entry instanceof Entry.Command command) ? command.payload().asText() : null;
	}

	static void check(boolean holds, String what, Object... args) {
		if (!holds) {
			throw new AssertionError(what.formatted(args));
		}
	}

}
