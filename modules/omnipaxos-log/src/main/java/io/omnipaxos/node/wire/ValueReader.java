package io.omnipaxos.node.wire;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.FlexibleQuorum;
import io.omnipaxos.core.model.Former;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.model.SnapshotId;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.wire.FrameException.Reason;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonToken;

/**
 * Reads the values of messages. Each method reads the value at the current position of
 * the parser.
 */
final class ValueReader {

	/** More nodes than any stop-sign names. */
	private static final int MAX_MEMBERS = 1024;

	private final CborReader parser;

	/** Memory that the frame may still take, by {@link FrameSize}. */
	private long budget;

	private final Map<Long, NodeId> nodes = new HashMap<>();

	ValueReader(CborReader parser, long budget) {
		this.parser = parser;
		this.budget = budget;
	}

	void charge(long bytes) throws FrameException {
		this.budget -= bytes;
		if (this.budget < 0) {
			throw new FrameException(Reason.TOO_LARGE, "A frame contains more than its limit allows");
		}
	}

	void next() throws FrameException {
		this.parser.next();
	}

	/** Moves to the value of the next field of an object, or to the end of the object. */
	@Nullable String nextField() throws FrameException {
		if (this.parser.next() != JsonToken.PROPERTY_NAME) {
			expect(JsonToken.END_OBJECT);
			return null;
		}
		String name = this.parser.text();
		next();
		return name;
	}

	/** Moves to the next element of an array, or to the end of the array. */
	boolean nextElement() throws FrameException {
		JsonToken token = this.parser.next();
		if (token == null) {
			throw FrameException.malformed("An array does not end");
		}
		return token != JsonToken.END_ARRAY;
	}

	void skip() throws FrameException {
		if (this.parser.current() == JsonToken.START_ARRAY) {
			endArray();
		}
		else if (this.parser.current() == JsonToken.START_OBJECT) {
			while (nextField() != null) {
				skip();
			}
		}
	}

	void expectObject() throws FrameException {
		expect(JsonToken.START_OBJECT);
	}

	void expectArray() throws FrameException {
		expect(JsonToken.START_ARRAY);
	}

	void expectEnd() throws FrameException {
		if (this.parser.next() != null) {
			throw FrameException.malformed("Something follows the frame");
		}
	}

	private void expect(JsonToken token) throws FrameException {
		if (this.parser.current() != token) {
			throw FrameException.malformed("%s where %s belongs".formatted(this.parser.current(), token));
		}
	}

	long number() throws FrameException {
		expect(JsonToken.VALUE_NUMBER_INT);
		return this.parser.number();
	}

	int smallNumber() throws FrameException {
		return Math.toIntExact(number());
	}

	boolean flag() throws FrameException {
		if (this.parser.current() != JsonToken.VALUE_TRUE) {
			expect(JsonToken.VALUE_FALSE);
			return false;
		}
		return true;
	}

	String text(int maxLength) throws FrameException {
		expect(JsonToken.VALUE_STRING);
		String text = this.parser.text();
		if (text.length() > maxLength) {
			throw FrameException.malformed("A text of %s characters".formatted(text.length()));
		}
		return text;
	}

	Payload bytes() throws FrameException {
		expect(JsonToken.VALUE_EMBEDDED_OBJECT);
		return Payload.of(this.parser.bytes());
	}

	Ballot ballot() throws FrameException {
		expectArray();
		int configurationId = Math.toIntExact(numberElement());
		long n = numberElement();
		int priority = Math.toIntExact(numberElement());
		NodeId pid = node(numberElement());
		endArray();
		return new Ballot(configurationId, n, priority, pid);
	}

	LogPosition position() throws FrameException {
		expectArray();
		nextElement();
		Ballot acceptedRound = ballot();
		LogPosition position = new LogPosition(acceptedRound, numberElement(), numberElement());
		endArray();
		return position;
	}

	SnapshotId snapshotId() throws FrameException {
		expectArray();
		SnapshotId id = new SnapshotId(numberElement(), numberElement());
		endArray();
		return id;
	}

	SessionTable sessions() throws FrameException {
		List<ProposalId> last = new ArrayList<>();
		expectArray();
		while (nextElement()) {
			charge(FrameSize.SESSION);
			expectArray();
			last.add(new ProposalId(node(numberElement()), numberElement(), numberElement()));
			endArray();
		}
		return SessionTable.of(last);
	}

	List<Entry> entries() throws FrameException {
		List<Entry> entries = new ArrayList<>();
		expectArray();
		while (nextElement()) {
			readRun(entries);
		}
		return entries;
	}

	private void readRun(List<Entry> entries) throws FrameException {
		expectArray();
		NodeId pid = node(numberElement());
		long session = numberElement();
		long seq = numberElement();
		while (nextElement()) {
			ProposalId id = new ProposalId(pid, session, seq);
			if (this.parser.current() == JsonToken.START_OBJECT) {
				entries.add(stopSign(id));
			}
			else {
				Payload payload = bytes();
				charge(Entry.OVERHEAD + payload.size());
				entries.add(new Entry.Command(id, payload));
			}
			seq++;
		}
	}

	private Entry.StopSign stopSign(ProposalId id) throws FrameException {
		MembershipFields next = new MembershipFields();
		Payload metadata = Payload.EMPTY;
		for (String field = nextField(); field != null; field = nextField()) {
			if (field.equals("metadata")) {
				metadata = bytes();
			}
			else {
				next.read(field);
			}
		}
		charge(Entry.OVERHEAD + metadata.size());
		return new Entry.StopSign(id, next.membership(), metadata);
	}

	Lineage lineage() throws FrameException {
		long identity = 0;
		long since = 0;
		Membership latest = null;
		List<Former> former = List.of();
		expectObject();
		for (String field = nextField(); field != null; field = nextField()) {
			switch (field) {
				case "identity" -> identity = number();
				case "since" -> since = number();
				case "latest" -> latest = membership();
				case "former" -> former = former();
				default -> skip();
			}
		}
		return new Lineage(identity, latest, since, former);
	}

	private Membership membership() throws FrameException {
		MembershipFields fields = new MembershipFields();
		expectObject();
		for (String field = nextField(); field != null; field = nextField()) {
			fields.read(field);
		}
		return fields.membership();
	}

	private List<Former> former() throws FrameException {
		List<Former> former = new ArrayList<>();
		expectArray();
		while (nextElement()) {
			charge(FrameSize.FORMER);
			expectObject();
			MembershipFields fields = new MembershipFields();
			long since = 0;
			long end = 0;
			Ballot promise = Ballot.NONE;
			for (String field = nextField(); field != null; field = nextField()) {
				switch (field) {
					case "since" -> since = number();
					case "end" -> end = number();
					case "promise" -> promise = ballot();
					default -> fields.read(field);
				}
			}
			former.add(new Former(fields.membership(), since, end, promise));
		}
		return former;
	}

	private Map<NodeId, String> texts(int maxLength) throws FrameException {
		Map<NodeId, String> texts = new HashMap<>();
		expectArray();
		while (nextElement()) {
			expectArray();
			NodeId node = new NodeId(numberElement());
			nextElement();
			String text = text(maxLength);
			charge(Membership.sizeOf(text));
			texts.put(node, text);
			endArray();
		}
		return texts;
	}

	private List<NodeId> members() throws FrameException {
		List<NodeId> members = new ArrayList<>();
		expectArray();
		while (nextElement()) {
			if (members.size() == MAX_MEMBERS) {
				throw FrameException.malformed("A configuration of more than %s nodes".formatted(MAX_MEMBERS));
			}
			charge(Entry.NODE_OVERHEAD);
			members.add(new NodeId(number()));
		}
		return members;
	}

	private FlexibleQuorum quorum() throws FrameException {
		expectArray();
		FlexibleQuorum quorum = new FlexibleQuorum(Math.toIntExact(numberElement()), Math.toIntExact(numberElement()));
		endArray();
		return quorum;
	}

	private long numberElement() throws FrameException {
		this.parser.next();
		return number();
	}

	/** Skips the rest of an array; a later version may have added elements. */
	private void endArray() throws FrameException {
		while (nextElement()) {
			skip();
		}
	}

	/**
	 * Returns one object for each pid in a frame: a frame names few nodes, each many
	 * times.
	 */
	private NodeId node(long pid) {
		if (this.nodes.size() > 64) {
			this.nodes.clear();
		}
		return this.nodes.computeIfAbsent(pid, NodeId::new);
	}

	/** The next configuration in a stop-sign. */
	private final class MembershipFields {

		private int configuration;

		private List<NodeId> members = List.of();

		private @Nullable FlexibleQuorum quorum;

		private Map<NodeId, String> storages = Map.of();

		private Map<NodeId, String> addresses = Map.of();

		private boolean goesOn;

		void read(String field) throws FrameException {
			switch (field) {
				case "configuration" -> this.configuration = smallNumber();
				case "nodes" -> this.members = members();
				case "quorum" -> this.quorum = quorum();
				case "storages" -> this.storages = texts(StorageFactory.MAX_ID_LENGTH);
				case "addresses" -> this.addresses = texts(Membership.MAX_ADDRESS_LENGTH);
				case "goesOn" -> this.goesOn = flag();
				default -> skip();
			}
		}

		Membership membership() {
			return new Membership(new ClusterConfig(this.configuration, this.members, this.quorum), this.storages,
					this.addresses, this.goesOn);
		}

	}

}
