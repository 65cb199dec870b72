package io.omnipaxos.storage.tool;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.support.internal.copy.Ancestry;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.copy.RestoredProposals;
import io.omnipaxos.support.internal.shared.WorkflowRow;

/**
 * Gives logs a new identity, and keeps their content and indexes. A log's identity is
 * derived from its proposals, so all entries become those of a node that never existed.
 * Nodes of the previous history then refuse the log, and projections notice that their
 * positions belong to another one. Watches continue with the help of its
 * {@link Ancestry}.
 */
final class NewHistory implements LogSink {

	/** Each target replaces it by its own members. */
	private static final Membership UNCHANGED = new Membership(ClusterConfig.of(1, 1), Map.of(), Map.of(), true);

	private final Random random = new SecureRandom();

	private final LogSink target;

	private ProposalId next = draw(0);

	private Ancestry ancestry = new Ancestry();

	NewHistory(LogSink target) {
		this.target = target;
	}

	private ProposalId draw(long compacted) {
		return RestoredProposals.first(this.random.nextLong(), Instant.now().toEpochMilli(), compacted);
	}

	private ProposalId take() {
		ProposalId taken = this.next;
		this.next = new ProposalId(taken.pid(), taken.session(), taken.seq() + 1);
		return taken;
	}

	@Override
	public void begin(LogStart log) {
		this.next = draw(log.index());
		this.ancestry = new Ancestry();
		this.ancestry.add(log.sessions());
		if (log.index() == 0) {
			this.target.begin(new LogStart(log.name(), 0, null));
			return;
		}
		SessionTable sessions = SessionTable.of(List.of(take()));
		this.target
			.begin(new LogStart(log.name(), log.index(), log.snapshot(), Lineage.identityOf(sessions), sessions));
	}

	@Override
	public void snapshot(Payload piece) {
		this.target.snapshot(piece);
	}

	@Override
	public void entries(List<Entry> entries) {
		entries.forEach(this.ancestry::add);
		this.target.entries(entries.stream().map(this::proposedAgain).toList());
	}

	private Entry proposedAgain(Entry entry) {
		return (entry instanceof Entry.StopSign sign) ? new Entry.StopSign(take(), sign.membership(), sign.metadata())
				: new Entry.Command(take(), ((Entry.Command) entry).payload());
	}

	@Override
	public void workflows(List<WorkflowRow> rows) {
		this.target.workflows(rows);
	}

	/**
	 * Adds a stop-sign without effect, so that nodes recognise a restored log even if it
	 * has no entries after its snapshot.
	 */
	@Override
	public void end() {
		this.target.entries(List.of(new Entry.StopSign(take(), UNCHANGED, this.ancestry.metadata())));
		this.target.end();
	}

}
