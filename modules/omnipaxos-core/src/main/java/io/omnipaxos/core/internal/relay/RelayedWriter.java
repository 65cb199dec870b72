package io.omnipaxos.core.internal.relay;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.core.message.Fields;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;

/**
 * Writes the fields of a relayed message in their order, without their names. A number
 * has eight bytes, and lists and bytes begin with their size.
 */
final class RelayedWriter implements Fields {

	private final ByteArrayOutputStream out = new ByteArrayOutputStream();

	Payload written() {
		return Payload.of(this.out.toByteArray());
	}

	@Override
	public Fields number(String name, long value) {
		return write(value);
	}

	@Override
	public Fields mark(String name, long value) {
		return write(value);
	}

	@Override
	public Fields flag(String name, boolean value) {
		return write(value ? 1 : 0);
	}

	@Override
	public Fields node(String name, NodeId value) {
		return write(value.value());
	}

	@Override
	public Fields ballot(String name, Ballot value) {
		return write(value.configurationId(), value.n(), value.priority(), value.pid().value());
	}

	@Override
	public Fields text(String name, String value) {
		return bytes(name, Payload.ofText(value));
	}

	@Override
	public Fields bytes(String name, Payload value) {
		write(value.size());
		this.out.writeBytes(value.array());
		return this;
	}

	@Override
	public Fields entries(List<Entry> value) {
		return list(value, this::entry);
	}

	private void entry(Entry entry) {
		write(entry.id().pid().value(), entry.id().session(), entry.id().seq());
		flag("stopSign", entry instanceof Entry.StopSign);
		switch (entry) {
			case Entry.Command command -> bytes("payload", command.payload());
			case Entry.StopSign stopSign -> stopSign(stopSign);
		}
	}

	private void stopSign(Entry.StopSign stopSign) {
		write(stopSign.next().configurationId());
		list(stopSign.next().nodes(), (node) -> write(node.value()));
		flag("flexible", stopSign.next().flexibleQuorum() != null);
		if (stopSign.next().flexibleQuorum() != null) {
			write(stopSign.next().prepareQuorum(), stopSign.next().writeQuorum());
		}
		bytes("metadata", stopSign.metadata());
		Stream.of(stopSign.storages(), stopSign.addresses())
			.forEach((texts) -> list(texts.entrySet(), (one) -> node("of", one.getKey()).text("text", one.getValue())));
		flag("goesOn", stopSign.goesOn());
	}

	private <E> Fields list(Collection<E> elements, Consumer<E> writer) {
		write(elements.size());
		elements.forEach(writer);
		return this;
	}

	private Fields write(long... numbers) {
		ByteBuffer bytes = ByteBuffer.allocate(numbers.length * Long.BYTES);
		bytes.asLongBuffer().put(numbers);
		this.out.writeBytes(bytes.array());
		return this;
	}

}
