package io.omnipaxos.storage.tool;

import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.storage.internal.backup.TableUse;
import io.omnipaxos.support.internal.copy.LogSink;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.copy.StateFormat;
import io.omnipaxos.support.internal.shared.WorkflowRow;
import org.jspecify.annotations.Nullable;

/**
 * Passes logs on to a target that has no table of workflows. If those have left the heap,
 * their rows become commands that bring them back, and a last one gives up the table. Any
 * other log stays as it is, so the previous release can still read it.
 */
final class WithoutTable implements LogSink {

	/** No eviction can be later than this count, so the state takes all rows. */
	private static final String LOAD = "{\"seen\":" + Long.MAX_VALUE + ",\"rows\":[%s],\"absent\":[]}";

	private final Random random = new SecureRandom();

	private final NodeId node = CopiedLog.drawNode(this.random);

	private final LogSink target;

	private final RowCensus census;

	private TableUse table = new TableUse();

	/** Not before any session of the log, which a reader may have forgotten. */
	private long session;

	private long proposals;

	/**
	 * Creates a sink.
	 * @param census the rows of an earlier reading of the source
	 */
	WithoutTable(LogSink target, RowCensus census) {
		this.target = target;
		this.census = census;
	}

	@Override
	public void begin(LogStart log) {
		this.table = new TableUse();
		this.table.begin(log);
		this.session = Instant.now().toEpochMilli();
		log.sessions().last().forEach(this::follow);
		this.target.begin(log);
	}

	private void follow(ProposalId id) {
		this.session = Math.max(this.session, id.session() + 1);
	}

	@Override
	public void snapshot(Payload piece) {
		this.table.snapshot(piece);
		this.target.snapshot(piece);
	}

	@Override
	public void entries(List<Entry> entries) {
		this.table.entries(entries);
		entries.forEach((entry) -> follow(entry.id()));
		this.target.entries(entries);
	}

	@Override
	public void workflows(List<WorkflowRow> rows) {
		List<WorkflowRow> returning = rows.stream().filter(this.census::returns).toList();
		if (this.table.isUsed() && !returning.isEmpty()) {
			submit("load",
					LOAD.formatted(returning.stream().map(WithoutTable::columns).collect(Collectors.joining(","))));
		}
	}

	/** The heap does not keep the argument of a finished workflow. */
	private static String columns(WorkflowRow row) {
		return "{\"data\":%s,\"argument\":%s,\"outcome\":%s}".formatted(json(row.data()),
				json(RowCensus.hasEnded(row) ? null : row.argument()), json(row.outcome()));
	}

	private static String json(@Nullable String text) {
		if (text == null) {
			return "null";
		}
		StringBuilder json = new StringBuilder("\"");
		for (int i = 0; i < text.length(); i++) {
			char unit = text.charAt(i);
			if (unit < ' ') {
				json.append("\\u%04x".formatted((int) unit));
			}
			else {
				json.append((unit == '"' || unit == '\\') ? "\\" : "").append(unit);
			}
		}
		return json.append('"').toString();
	}

	@Override
	public void end() {
		if (this.table.isUsed()) {
			submit(TableUse.LEAVE, "{}");
		}
		this.target.end();
	}

	private void submit(String command, String json) {
		this.target.entries(List.of(new Entry.Command(new ProposalId(this.node, this.session, ++this.proposals),
				Payload.of(StateFormat.submission(this.random.nextLong(), command, json)))));
	}

}
