package io.omnipaxos.autoconfigure.repair;

import java.util.Optional;

import io.omnipaxos.autoconfigure.internal.ProcessExit;
import io.omnipaxos.node.internal.repair.SelfRepair;
import org.jspecify.annotations.Nullable;

/**
 * An application whose process a supervisor restarts.
 *
 * @param supervised whether the settings say that there is one
 * @param tables those in the file of the logs, or {@code null} if it is no database
 */
record SupervisedHost(boolean supervised, @Nullable H2Tables tables) implements SelfRepair.Host {

	@Override
	public Optional<String> obstacle() {
		if (!this.supervised) {
			return Optional.of("it has to restart for that, and '%s' is not set".formatted(ProcessExit.PROPERTY));
		}
		return (this.tables != null) ? this.tables.obstacle() : Optional.empty();
	}

	@Override
	public void restart() {
		ProcessExit.begin("its damaged storage is to be set aside", ProcessExit.TEMPORARY_FAILURE);
	}

}
