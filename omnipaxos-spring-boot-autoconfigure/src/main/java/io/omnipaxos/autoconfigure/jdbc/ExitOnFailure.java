package io.omnipaxos.autoconfigure.jdbc;

import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.autoconfigure.internal.ProcessExit;
import io.omnipaxos.node.NodeListener;

import org.springframework.core.env.Environment;

/** Ends the process when a log has stopped, if the settings ask for that. */
final class ExitOnFailure implements NodeListener {

	private static final int STATUS = 1;

	private final AtomicBoolean armed;

	ExitOnFailure(Environment environment) {
		this.armed = new AtomicBoolean(ProcessExit.isWanted(environment));
	}

	@Override
	public void replicaFailed(String log, Throwable cause) {
		if (this.armed.getAndSet(false)) {
			ProcessExit.begin("its log %s has stopped".formatted(log), STATUS);
		}
	}

}
