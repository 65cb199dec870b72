package io.omnipaxos.storage.tool;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.MemoryStorageFactory;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.format.NodeIdentity;
import org.jspecify.annotations.Nullable;

import static io.omnipaxos.test.internal.storage.StorageSamples.command;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node whose data are moved between places in memory. Moves may be interrupted at any
 * step. The node starts from a place without a mark.
 */
final class MovedNode {

	static final NodeIdentity IDENTITY = new NodeIdentity("bank", new NodeId(2), "disk");

	private static final String LOG = "accounts";

	private final Map<String, Kept> places = new HashMap<>();

	/** Entries that the node has answered. */
	private final List<Entry> answered = new ArrayList<>();

	private long written;

	/** Remaining steps until the interruption, or a negative number if there is none. */
	private int stepsLeft;

	private String output = "";

	MovedNode(String place) {
		begin(place, IDENTITY);
		write();
	}

	/** Creates data with an identity at a place. */
	void begin(String place, NodeIdentity identity) {
		this.places.put(place, new Kept(identity));
	}

	/** Moves all data, until the interruption. */
	void move(String from, String to, int steps) {
		this.stepsLeft = steps;
		ByteArrayOutputStream out = new ByteArrayOutputStream();
		Login login = new Login(null, null);
		Move move = new Move(new PrintStream(out), new Place("file:" + from, login), new Place("file:" + to, login),
				null) {

			@Override
			NodeData open(Place place, @Nullable NodeIdentity ifNew) {
				return openPlace(place.text().substring("file:".length()), ifNew);
			}

		};
		try {
			move.run();
		}
		finally {
			this.output = out.toString();
		}
	}

	/** Returns the output of the last move. */
	String output() {
		return this.output;
	}

	void move(String from, String to) {
		move(from, to, -1);
	}

	private NodeData openPlace(String name, @Nullable NodeIdentity ifNew) {
		step();
		if (ifNew == null && !this.places.containsKey(name)) {
			throw new StorageException("There is nothing", null);
		}
		NodeData opened = this.places.computeIfAbsent(name, (any) -> new Kept(ifNew));
		step();
		return opened;
	}

	private void step() {
		if (this.stepsLeft == 0) {
			throw new EndedException();
		}
		this.stepsLeft--;
	}

	/** Returns the places from which a node of the cluster can start. */
	List<String> startable() {
		return this.places.keySet()
			.stream()
			.filter((place) -> this.places.get(place).identity().cluster().equals(IDENTITY.cluster()))
			.toList();
	}

	/**
	 * Starts the node from the only possible place, checks all answered entries, and
	 * replaces an entry that was not decided.
	 */
	void write() {
		this.stepsLeft = -1;
		assertThat(startable()).hasSize(1);
		try (Storage log = this.places.get(startable().get(0)).storage().open(LOG)) {
			assertThat(log.entries(0, Long.MAX_VALUE, Long.MAX_VALUE)).isEqualTo(this.answered);
			int from = Math.max(0, this.answered.size() - 1);
			List<Entry> entries = List.of(command(this.written++), command(this.written++));
			log.write(List.of(new StorageOp.Append(from, entries)));
			this.answered.subList(from, this.answered.size()).clear();
			this.answered.addAll(entries);
		}
	}

	/** Interrupts a move, like a killed process or a failing disk. */
	static final class EndedException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

	/** Data at a place. A move may be interrupted before and after each change. */
	private final class Kept implements NodeData {

		private final StorageFactory storage = new MemoryStorageFactory("disk", 0);

		private NodeIdentity identity;

		Kept(NodeIdentity identity) {
			this.identity = identity;
		}

		@Override
		public NodeIdentity identity() {
			return this.identity;
		}

		@Override
		public void identify(NodeIdentity changed) {
			step();
			this.identity = changed;
			step();
		}

		@Override
		public Set<String> logs() {
			return this.storage.usedLogs();
		}

		@Override
		public List<KnownPeer> peers() {
			return List.of();
		}

		@Override
		public StorageFactory storage() {
			step();
			return this.storage;
		}

		@Override
		public void close() {
		}

	}

}
