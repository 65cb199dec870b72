package io.omnipaxos.test.internal.simulation;

import java.util.List;

import io.omnipaxos.core.message.Fields;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import org.jspecify.annotations.Nullable;

/**
 * Prints a message as one line, with the name and value of each field. The ballot of the
 * message and the entries have no name.
 */
final class MessageText implements Fields {

	private final StringBuilder text = new StringBuilder();

	private MessageText add(Object value) {
		this.text.append(' ').append(value);
		return this;
	}

	private MessageText add(String name, Object value) {
		return add(name.replace("Index", "") + "=" + value);
	}

	@Override
	public Fields number(String name, long value) {
		return add(name, value);
	}

	@Override
	public Fields mark(String name, long value) {
		return add(name, value);
	}

	/** Only prints flags that are true. */
	@Override
	public Fields flag(String name, boolean value) {
		return value ? add(name) : this;
	}

	@Override
	public Fields text(String name, String value) {
		return value.isEmpty() ? this : add(name, value);
	}

	@Override
	public Fields bytes(String name, Payload value) {
		return add(name, value.size() + " bytes");
	}

	@Override
	public Fields node(String name, NodeId value) {
		return add(name, value);
	}

	@Override
	public Fields ballot(String name, Ballot value) {
		String ballot = TraceFormat.ballot(value);
		return name.equals("ballot") ? add(ballot) : add(name, ballot);
	}

	@Override
	public Fields position(String name, LogPosition value) {
		String position = TraceFormat.position(value);
		return name.equals("position") ? add(position) : add(name + "(" + position + ")");
	}

	@Override
	public Fields snapshot(String name, @Nullable SnapshotId value) {
		return (value != null) ? add(name, TraceFormat.snapshot(value)) : this;
	}

	@Override
	public Fields sessions(String name, @Nullable SessionTable value) {
		return (value != null) ? add(name, value.last()) : this;
	}

	@Override
	public Fields entries(List<Entry> value) {
		return add(TraceFormat.entries(value));
	}

	@Override
	public String toString() {
		return this.text.toString();
	}

}
