package io.omnipaxos.released;

import java.util.Map;

import io.omnipaxos.core.Effects;
import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.test.internal.simulation.WholeContentFolder;

/**
 * The protocol of the release that the loader of this class provides. Public, as classes
 * of two loaders are not in the same package.
 */
public final class CoreOfARelease implements Core {

	private final OmniPaxos core;

	public CoreOfARelease(ClusterConfig cluster, ServerConfig server, Storage storage) {
		this.core = new OmniPaxos(cluster, server, storage, new WholeContentFolder((int) server.pid().value()));
	}

	@Override
	public void tick() {
		this.core.tick();
	}

	@Override
	public void onMessage(Envelope envelope) {
		this.core.onMessage(envelope);
	}

	@Override
	public void append(String text) {
		this.core.append(Payload.ofText(text));
	}

	@Override
	public long readBarrier() {
		return this.core.readBarrier();
	}

	@Override
	public void takeOver() {
		this.core.tryBecomeLeader();
	}

	@Override
	public void snapshot() {
		this.core.snapshot(null, true);
	}

	@Override
	public void changeQuorums(ClusterConfig like) {
		ClusterConfig next = new ClusterConfig(this.core.status().configurationId() + 1, like.nodes(),
				like.flexibleQuorum());
		this.core.changeMembers(new Membership(next, Map.of(), Map.of(), true), Payload.EMPTY);
	}

	@Override
	public boolean hasEffects() {
		return this.core.hasEffects();
	}

	@Override
	public Effects drain() {
		return this.core.drain();
	}

	@Override
	public boolean onMessageDuringWrite(Envelope envelope) {
		return this.core.onMessageDuringWrite(envelope);
	}

	@Override
	public Effects drainDuringWrite() {
		return this.core.drainDuringWrite();
	}

	@Override
	public void written() {
		this.core.written();
	}

}
