package io.omnipaxos.support.internal.copy;

import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;

/**
 * The proposals that a log had before a restore gave it new ones, as the last proposal of
 * each session. It shows that a position of the previous history is part of the new one.
 * Not thread-safe.
 * <p>
 * The stop-sign that ends a restore has it as its metadata. Nodes read the metadata of
 * such stop-signs as a JSON array with the names of logs, so it is an array of texts that
 * no log can have as its name.
 */
public final class Ancestry {

	/** Keeps the stop-sign below 16 kB. The sessions that were used last are kept. */
	private static final int MAX_SESSIONS = 200;

	private static final Pattern PROPOSAL = Pattern.compile("\"had (\\d+) (\\d+) (\\d+)\"");

	/** No node has this ID, because it is in the range of {@link RestoredProposals}. */
	private static final NodeId COMPACTION = new NodeId(Long.MAX_VALUE);

	private final Map<Session, Long> last = new LinkedHashMap<>();

	/** Returns the ancestry in an entry, which is empty unless it ends a restore. */
	public static Ancestry in(Entry entry) {
		Ancestry ancestry = new Ancestry();
		ancestry.addEarlier(entry);
		return ancestry;
	}

	/**
	 * Returns the proposal that stands for a compacted prefix, whose last entry is gone.
	 */
	public static ProposalId standIn(SessionTable prefix) {
		return new ProposalId(COMPACTION, (Lineage.identityOf(prefix) >>> 1) | 1, 1);
	}

	public static boolean isStandIn(ProposalId id) {
		return id.pid().equals(COMPACTION);
	}

	/** Adds the compacted prefix of a log, unless nothing is known about it. */
	public void add(SessionTable prefix) {
		if (!prefix.last().isEmpty()) {
			prefix.last().stream().sorted(Comparator.comparingLong(ProposalId::session)).forEach(this::add);
			add(standIn(prefix));
		}
	}

	/** Adds the next entry of the log. */
	public void add(Entry entry) {
		addEarlier(entry);
		add(entry.id());
	}

	private void add(ProposalId id) {
		Session session = new Session(id.pid(), id.session());
		Long before = this.last.remove(session);
		this.last.put(session, (before != null) ? Math.max(before, id.seq()) : id.seq());
		if (this.last.size() > MAX_SESSIONS) {
			this.last.remove(this.last.keySet().iterator().next());
		}
	}

	private void addEarlier(Entry entry) {
		if (entry instanceof Entry.StopSign sign && sign.goesOn() && RestoredProposals.contain(sign.id())) {
			Matcher found = PROPOSAL.matcher(new String(sign.metadata().array(), StandardCharsets.US_ASCII));
			while (found.find()) {
				add(new ProposalId(new NodeId(Long.parseLong(found.group(1))), Long.parseLong(found.group(2)),
						Long.parseLong(found.group(3))));
			}
		}
	}

	public boolean contains(ProposalId id) {
		return id.seq() <= this.last.getOrDefault(new Session(id.pid(), id.session()), 0L);
	}

	/** Returns the metadata for a stop-sign. */
	public Payload metadata() {
		StringJoiner array = new StringJoiner(",", "[", "]").setEmptyValue("");
		this.last.forEach((session, seq) -> array
			.add("\"had %s %s %s\"".formatted(session.pid().value(), session.number(), seq)));
		return Payload.of(array.toString().getBytes(StandardCharsets.US_ASCII));
	}

	private record Session(NodeId pid, long number) {
	}

}
