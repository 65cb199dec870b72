package io.omnipaxos.node.wire;

import java.util.List;

import io.omnipaxos.core.message.Fields;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Former;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.SessionTable;
import org.jspecify.annotations.Nullable;

/**
 * The estimated sizes of messages in a frame. The writer plans with these figures and the
 * reader checks every frame against them, so that a small frame can't become large in
 * memory.
 */
final class FrameSize implements Fields {

	/** Everything in a message except its texts, entries, bytes and sessions. */
	static final int MESSAGE = 256;

	/** A row of a session table. */
	static final int SESSION = 64;

	/** A previous configuration, without its nodes and storages. */
	static final int FORMER = 128;

	private long bytes = MESSAGE;

	private FrameSize() {
	}

	static long of(Message message) {
		FrameSize size = new FrameSize();
		message.describe(size);
		return size.bytes;
	}

	@Override
	public Fields text(String name, String value) {
		return add(value.length());
	}

	@Override
	public Fields bytes(String name, Payload value) {
		return add(value.size());
	}

	@Override
	public Fields sessions(String name, @Nullable SessionTable value) {
		return (value != null) ? add((long) SESSION * value.last().size()) : this;
	}

	@Override
	public Fields lineage(String name, Lineage value) {
		Membership latest = value.latest();
		long size = (latest != null) ? latest.size() : 0;
		for (Former former : value.former()) {
			size += FORMER + former.membership().size();
		}
		return add(size);
	}

	@Override
	public Fields entries(List<Entry> value) {
		return add(Entry.sizeOf(value));
	}

	private Fields add(long more) {
		this.bytes += more;
		return this;
	}

}
