package io.omnipaxos.test.internal.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import org.jspecify.annotations.Nullable;

/**
 * The log that was actually chosen: all entries that a write quorum has had on its disks
 * in one ballot. Nodes may learn of an entry late, but never of a different one.
 */
final class ChosenLog {

	private final List<Entry> entries = new ArrayList<>();

	private final List<Ballot> ballots = new ArrayList<>();

	private final Map<NodeId, TreeMap<Long, ProposalId>> sessions = new HashMap<>();

	private final Map<ProposalId, SimulatedAppend> proposed = new HashMap<>();

	private final Set<ProposalId> refused = new HashSet<>();

	/** Configurations in stop-signs, by the following index. */
	private final TreeMap<Long, ClusterConfig> configurations = new TreeMap<>();

	long length() {
		return this.entries.size();
	}

	Entry at(long index) {
		return this.entries.get((int) index);
	}

	void proposed(SimulatedAppend append, ProposalId id) {
		if (this.proposed.put(id, append) != null) {
			throw new InvariantViolation("every proposal has a unique id", id + " was given twice", null);
		}
	}

	void refused(ProposalId id) {
		this.refused.add(id);
		TreeMap<Long, ProposalId> known = this.sessions.get(id.pid());
		if (known != null && known.containsValue(id)) {
			throw refusedAndChosen(id);
		}
	}

	private static InvariantViolation refusedAndChosen(ProposalId id) {
		return new InvariantViolation("what is refused is never decided", id + " was refused and is chosen", null);
	}

	/** Adds the next entry, which was chosen in {@code ballot}. */
	void extend(Entry entry, Ballot ballot) {
		ClusterConfig reached = configurationAt(length());
		if (reached != null && ballot.configurationId() < reached.configurationId()) {
			throw new InvariantViolation("nothing of a configuration stands after its stop-sign",
					"%s is chosen in %s and the log has reached %s".formatted(entry, ballot, reached), null);
		}
		mustBeNextOfItsSession(entry);
		this.sessions.computeIfAbsent(entry.id().pid(), (pid) -> new TreeMap<>())
			.put((long) this.entries.size(), entry.id());
		this.entries.add(entry);
		this.ballots.add(ballot);
		if (entry instanceof Entry.StopSign stopSign) {
			this.configurations.put(length(), stopSign.next());
		}
	}

	/**
	 * Returns the configuration in the last stop-sign below an index, or {@code null}.
	 */
	@Nullable ClusterConfig configurationAt(long index) {
		Map.Entry<Long, ClusterConfig> last = this.configurations.floorEntry(index);
		return (last != null) ? last.getValue() : null;
	}

	private void mustBeNextOfItsSession(Entry entry) {
		ProposalId id = entry.id();
		SimulatedAppend append = this.proposed.get(id);
		if (append == null || !append.text().equals(AppliedLog.text(entry))) {
			throw new InvariantViolation("every chosen entry was proposed", entry + " was proposed as " + append, null);
		}
		if (this.refused.contains(id)) {
			throw refusedAndChosen(id);
		}
		TreeMap<Long, ProposalId> earlier = this.sessions.get(id.pid());
		ProposalId last = (earlier != null) ? earlier.lastEntry().getValue() : null;
		boolean next = (last == null || id.session() > last.session()) ? id.seq() == 1
				: id.session() == last.session() && id.seq() == last.seq() + 1;
		if (!next) {
			throw new InvariantViolation("every chosen entry stands once and in its session's order",
					"%s is chosen after %s".formatted(id, last), null);
		}
	}

	/** Returns the length of the log that was chosen in ballots below {@code ballot}. */
	long lengthBelow(Ballot ballot) {
		int length = this.ballots.size();
		while (length > 0 && this.ballots.get(length - 1).compareTo(ballot) >= 0) {
			length--;
		}
		return length;
	}

	Ballot ballotAt(long index) {
		return this.ballots.get((int) index);
	}

	/** Checks that {@code entry} was chosen at {@code index}. */
	void mustHold(NodeId node, long index, Entry entry) {
		if (index >= length()) {
			throw new InvariantViolation("what is decided is on the disks of a write quorum",
					"%s decided %s at %s, where nothing is chosen".formatted(node, entry, index), null);
		}
		if (!at(index).equals(entry)) {
			throw new InvariantViolation("decided prefixes agree",
					"%s holds %s at %s, where %s is chosen".formatted(node, entry, index, at(index)), null);
		}
	}

	SessionTable sessionsAt(long index) {
		List<ProposalId> last = new ArrayList<>();
		for (TreeMap<Long, ProposalId> ids : this.sessions.values()) {
			Map.Entry<Long, ProposalId> below = ids.lowerEntry(index);
			if (below != null) {
				last.add(below.getValue());
			}
		}
		return SessionTable.of(last);
	}

	/** Returns the entries that users have appended in a range. */
	List<String> texts(long from, long to) {
		return this.entries.subList((int) from, (int) to)
			.stream()
			.filter(Entry.Command.class::isInstance)
			.map(AppliedLog::text)
			.toList();
	}

	/** Returns the last configuration below an index with exactly these nodes. */
	@Nullable ClusterConfig lastOf(List<NodeId> nodes, long index) {
		return this.configurations.headMap(index, true)
			.descendingMap()
			.values()
			.stream()
			.filter((next) -> next.nodes().equals(nodes))
			.findFirst()
			.orElse(null);
	}

	/** Whether the entry before an index ends a configuration. */
	boolean endsAt(long index, ClusterConfig configuration) {
		ClusterConfig next = this.configurations.get(index);
		return next != null && next.configurationId() > configuration.configurationId();
	}

}
