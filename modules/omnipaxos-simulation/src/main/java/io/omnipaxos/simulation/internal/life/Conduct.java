package io.omnipaxos.simulation.internal.life;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.omnipaxos.core.Limits;
import io.omnipaxos.core.message.AcceptMessage;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.message.Fields;
import io.omnipaxos.core.message.Message;
import io.omnipaxos.core.message.PrepareMessage;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.LogPosition;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageDecorator;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageFactoryDecorator;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.core.storage.StoredState;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.Transport;
import io.omnipaxos.node.TransportDecorator;
import io.omnipaxos.test.internal.rules.Durability;
import io.omnipaxos.test.internal.rules.LogTail;

/**
 * Checks that everything that a process reports to others is on its disk. Without this
 * check, it might take thousands of runs until an entry is lost because of such a defect.
 */
final class Conduct implements NodeListener {

	private final World<?> world;

	/** Other clusters may have nodes with the same pids. */
	private final Object network;

	private final long mostUndecided;

	private final Map<String, WatchedStorage> logs = new HashMap<>();

	private final StorageFactory storages;

	Conduct(World<?> world, Object network, Limits limits, StorageFactory storages) {
		this.world = world;
		this.network = network;
		this.mostUndecided = limits.maxUndecidedBytes();
		this.storages = watch(storages);
	}

	StorageFactory storages() {
		return this.storages;
	}

	@Override
	public void replicaFailed(String log, Throwable cause) {
		must(cause instanceof StorageException, "ends no log but for its storage", cause);
	}

	private StorageFactory watch(StorageFactory storages) {
		return new StorageFactoryDecorator(storages) {

			@Override
			public Storage open(String log) {
				WatchedStorage storage = new WatchedStorage(super.open(log), log);
				Conduct.this.logs.put(log, storage);
				return storage;
			}

		};
	}

	Transport watch(Transport transport) {
		return new TransportDecorator(transport) {

			@Override
			public void send(String log, List<Envelope> messages) {
				WatchedStorage stored = Objects.requireNonNull(Conduct.this.logs.get(log));
				messages.forEach((message) -> check(stored, message));
				super.send(log, messages);
			}

		};
	}

	private void check(WatchedStorage stored, Envelope envelope) {
		Message message = envelope.message();
		message.describe(new Fields() {

			@Override
			public Fields ballot(String name, Ballot value) {
				must(value.configurationId() <= envelope.configurationId(),
						"speaks for the configuration of its ballots", envelope);
				return this;
			}

		});
		if (message instanceof PrepareMessage.Promise promise) {
			must(Durability.covers(stored.load().promise(), stored.position(), promise), "promises what is on its disk",
					envelope);
		}
		else if (message instanceof AcceptMessage.Accepted accepted) {
			must(Durability.covers(stored.position(), accepted), "has accepted what is on its disk", envelope);
		}
		else if (message instanceof AcceptMessage led) {
			must(this.world.isAgreed(this, this.network, this.storages.storageId(), stored.log, led.ballot()),
					"leads no ballot that it has led in another life", envelope);
		}
	}

	private void must(boolean holds, String rule, Object what) {
		if (!holds) {
			this.world.fail("A node %s: not so in %s".formatted(rule, what));
		}
	}

	/**
	 * Checks what is written. This requires a storage that can load its state at any
	 * time; files have it in memory.
	 */
	private final class WatchedStorage extends StorageDecorator {

		private final String log;

		/** Entries that this process has written and that are not decided. */
		private final LogTail undecided = new LogTail();

		WatchedStorage(Storage storage, String log) {
			super(storage);
			this.log = log;
			this.undecided.dropBelow(storage.load().acceptedIndex());
		}

		LogPosition position() {
			StoredState now = load();
			return new LogPosition(now.acceptedRound(), now.acceptedIndex(), now.decidedIndex());
		}

		private boolean isInStep() {
			StoredState now = load();
			Membership reached = now.lineage().latest();
			return now.acceptedRound().equals(now.promise()) && (reached == null
					|| now.promise().configurationId() >= reached.configuration().configurationId());
		}

		@Override
		public void write(List<StorageOp> ops) {
			LogPosition before = position();
			super.write(ops);
			LogPosition now = position();
			must(Durability.keeps(before, now, isInStep(), ops), "keeps what it has accepted in its ballot", ops);
			ops.forEach(this::apply);
			for (long index = this.undecided.from(); index < now.decidedIndex(); index++) {
				Entry entry = this.undecided.at(index);
				must(Conduct.this.world.isAgreed(entry, Conduct.this.network, this.log, index),
						"decides what others have decided", entry);
			}
			this.undecided.dropBelow(now.decidedIndex());
			must(this.undecided.bytesBeforeTheLast() < Conduct.this.mostUndecided,
					"lets nothing in while too much is undecided", ops);
		}

		private void apply(StorageOp op) {
			if (op instanceof StorageOp.Append append) {
				this.undecided.replace(append.from(), append.entries());
			}
			else if (op instanceof StorageOp.InstallSnapshot install) {
				// It also replaces entries that were never decided.
				this.undecided.dropBelow(install.id().index());
			}
		}

	}

}
