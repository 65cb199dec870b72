package io.omnipaxos.core.message;

import java.util.List;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Visits the fields of a {@link Message} in order. Everything that writes, checks,
 * measures or prints messages implements this interface, so that none of it can miss a
 * field.
 * <p>
 * Each method returns this object. By default, a field is ignored; {@code null} means
 * that the field is absent.
 */
public interface Fields {

	/**
	 * Visits a number that the receiver calculates with: an index, a size or a counter.
	 */
	default Fields number(String name, long value) {
		return this;
	}

	/** Visits a number that is only compared, or repeated in the answer. */
	default Fields mark(String name, long value) {
		return this;
	}

	/** Visits a boolean. */
	default Fields flag(String name, boolean value) {
		return this;
	}

	/** Visits a short text. */
	default Fields text(String name, String value) {
		return this;
	}

	/** Visits binary data. */
	default Fields bytes(String name, Payload value) {
		return this;
	}

	/** Visits a node id; {@link NodeId#NONE} if no node is named. */
	default Fields node(String name, NodeId value) {
		return this;
	}

	/** Visits a ballot. */
	default Fields ballot(String name, Ballot value) {
		return this;
	}

	/** Visits the position of a node's log. */
	default Fields position(String name, LogPosition value) {
		return this;
	}

	/** Visits the id of a snapshot. */
	default Fields snapshot(String name, @Nullable SnapshotId value) {
		return this;
	}

	/** Visits a session table. */
	default Fields sessions(String name, @Nullable SessionTable value) {
		return this;
	}

	/** Visits the lineage of a log. */
	default Fields lineage(String name, Lineage value) {
		return this;
	}

	/** Visits the entries, of which a message has at most one list. */
	default Fields entries(List<Entry> value) {
		return this;
	}

}
