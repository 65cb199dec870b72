package io.omnipaxos.autoconfigure;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.node.MemberChange;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.threads.DaemonThread;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a new node a member of its cluster, for example a pod that was added by scaling.
 * The node may restart before it is a member. A node that was removed stays without a
 * vote, because its storage knows that it was a member.
 */
final class Joining {

	private static final Logger logger = LoggerFactory.getLogger(Joining.class);

	private static final Duration PATIENCE = Duration.ofSeconds(20);

	private static final Executor SOON = DaemonThread.after(1, TimeUnit.SECONDS);

	/**
	 * Configuration number under which the storage records that this node is a member. No
	 * real configuration uses it.
	 */
	private static final int MEMBER_ONCE = 0;

	private final OmniPaxosNode node;

	private final StorageFactory storage;

	private volatile boolean ended;

	Joining(OmniPaxosNode node, StorageFactory storage) {
		this.node = node;
		this.storage = storage;
	}

	/**
	 * Warns if a node without a vote does not join, and never was a member. If the
	 * settings have the number of nodes instead of their pids, the cluster would have
	 * only one node.
	 */
	static void warnOfMissingVote(OmniPaxosNode node) {
		ClusterConfig settings = node.config().cluster();
		NodeId self = node.config().server().pid();
		if (settings.nodes().contains(self) || !node.configuration().isSameAs(settings) || node.hasFixedVoters()) {
			return;
		}
		long only = settings.nodes().get(0).value();
		boolean maybeCount = settings.nodes().size() == 1 && only > 1;
		logger.warn("'omnipaxos.cluster.nodes' does not list {}, which has no vote until it is added.{}", self,
				maybeCount ? " It lists only the node %1$s. If there are %1$s nodes, list all of them, such as 1,2,3"
					.formatted(only) : "");
	}

	/** Has to be called after the node has started. */
	void begin() {
		if (this.node.configuration().nodes().contains(self())) {
			remember();
		}
		else if (this.storage.peersIn(MEMBER_ONCE).peerStorageId(self()).isEmpty()) {
			join();
		}
	}

	void end() {
		this.ended = true;
	}

	private void join() {
		if (this.ended) {
			return;
		}
		// Not on the thread of the node, because it writes to the storage.
		this.node.changeMembers(MemberChange.adding(self().value()), PATIENCE).whenCompleteAsync((joined, failure) -> {
			if (failure == null) {
				remember();
				logger.info("{} has joined the cluster, which is now in {}", self(), joined);
			}
			else if (!this.ended) {
				logger.info("{} does not join yet: {}", self(), failure.getMessage());
				SOON.execute(this::join);
			}
		}, DaemonThread::run);
	}

	private void remember() {
		try {
			this.storage.peersIn(MEMBER_ONCE).rememberPeer(self(), this.storage.storageId());
		}
		catch (StorageException ex) {
			logger.warn("{} is a member, but can't store that: if you remove it, it joins again at its next start",
					self(), ex);
		}
	}

	private NodeId self() {
		return this.node.config().server().pid();
	}

}
