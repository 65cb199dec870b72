package io.omnipaxos.test.internal.simulation;

import java.util.List;

import io.omnipaxos.core.Notice;
import io.omnipaxos.core.message.Envelope;
import io.omnipaxos.core.storage.StorageOp;

/**
 * Receives all events of a simulated cluster. An exception ends the simulation.
 */
public interface Observer {

	/** A cluster is starting its nodes. */
	default void begins(SimulatedCluster cluster) {
	}

	/** A node has started. */
	default void started(SimulatedNode node) {
	}

	/** A node has stopped, and lost everything that was not written. */
	default void stopped(SimulatedNode node, String why) {
	}

	/** A node has received an input that is neither a message nor a tick. */
	default void asked(SimulatedNode node, String what) {
	}

	/** A node has returned a batch of messages. */
	default void drained(SimulatedNode node, List<Envelope> batch) {
	}

	/** A node has sent a message, which may still be lost. */
	default void sent(SimulatedNode node, Envelope envelope, Fate fate) {
	}

	/** A message has arrived at a running node. */
	default void arrived(SimulatedNode node, Envelope envelope) {
	}

	/** A write of a node is durable. */
	default void wrote(SimulatedNode node, List<StorageOp> ops) {
	}

	/** A node has sent a notice to its owner. */
	default void noticed(SimulatedNode node, Notice notice) {
	}

	/** A proposal was made, whose effects are not drained yet. */
	default void proposed(SimulatedNode node, SimulatedAppend append) {
	}

	/** A node has refused an append immediately. */
	default void refused(SimulatedNode node, SimulatedAppend append) {
	}

	/** A barrier was requested. */
	default void barrierAsked(SimulatedNode node, SimulatedBarrier barrier) {
	}

	/** A node has handled all its inputs, and has no more effects. */
	default void settled(SimulatedNode node) {
	}

}
