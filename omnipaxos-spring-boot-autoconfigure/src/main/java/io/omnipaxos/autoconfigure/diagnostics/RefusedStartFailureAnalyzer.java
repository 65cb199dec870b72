package io.omnipaxos.autoconfigure.diagnostics;

import io.omnipaxos.autoconfigure.internal.LogsElsewhereException;
import io.omnipaxos.autoconfigure.internal.MissingTransportException;
import io.omnipaxos.autoconfigure.internal.RenamedLogException;
import io.omnipaxos.autoconfigure.internal.SameLogNameException;
import io.omnipaxos.core.storage.StorageConfigurationException;
import io.omnipaxos.node.ConfigFileException;
import io.omnipaxos.node.LossyTypeException;
import io.omnipaxos.node.state.StateType.RefusedException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;

/** Explains a start that the library has refused with one of its own exceptions. */
class RefusedStartFailureAnalyzer implements FailureAnalyzer {

	private static final String OTHER_NODES = """
			This node is configured for %s, but its log belongs to %s.

			If it started, nodes could decide without knowing what the previous ones have decided, and decided \
			entries could be lost.""";

	private static final String NAME_THESE_NODES = """
			Set 'omnipaxos.cluster.nodes', 'omnipaxos.cluster.flexible-quorum' and \
			'omnipaxos.cluster.configuration-id', or their values in the file of 'omnipaxos.config-file', to those \
			of the log.
			To add or replace nodes, start the new ones with the same settings, and add them with a request: see \
			'Replacing a node' in docs/log/members.md.
			The storage contains %s. Only if no node needs that, as after a trial, start with an empty storage \
			instead.""";

	private static final String LOGS_ELSEWHERE = """
			The storage of this node is empty, and its logs are in %s.

			If it started, it would forget its votes, and decided entries could be lost.""";

	private static final String USE_THEM = """
			To use these logs, %s.
			To move them to another storage, see 'Another storage for a node' in docs/log/storages.md. For another \
			mode, see docs/advanced/moving.md.
			To start without them, set 'omnipaxos.storage.given-up' to '%s'.""";

	private static final String NO_TRANSPORT = """
			This node has the peers %s, which can't reach it: the application has no servlet container for their \
			streams, no port for them, and no other transport.""";

	private static final String SET_A_PORT = """
			Set a port for the streams, such as 'omnipaxos.transport.port=7000', and use it in the addresses of the \
			peers. This works with WebFlux, and without a web server. To try out a single node, list no other pid in \
			'omnipaxos.cluster.nodes'.""";

	private static final String RENAME = """
			Rename all but one of them, as in @ReplicatedEntry(name = "%s-2"), or with EntryType.named for a bean. \
			Don't rename a log that is already in use.""";

	private static final String CHANGE_THE_TYPE = """
			Change the type as described, before the log has its first entry. docs/state/changing-types.md explains which types \
			can be stored, and how you can change them later.""";

	private static final String CHANGE_THE_STATE = """
			Change the class as described. docs/state/rules.md explains what a state may contain, and docs/state/changing-types.md \
			what commands and their results may contain.""";

	private static final String UPGRADE = "Upgrade the application's parent or platform to Spring Boot 4.2.";

	@Override
	public @Nullable FailureAnalysis analyze(Throwable failure) {
		FailureAnalysis analysis = null;
		for (Throwable cause = failure; cause != null && analysis == null; cause = cause.getCause()) {
			analysis = explain(cause);
		}
		return analysis;
	}

	private static @Nullable FailureAnalysis explain(Throwable cause) {
		if (cause instanceof SpringBootVersionCheck.TooOldException old) {
			return new FailureAnalysis(old.getMessage() + ".", UPGRADE, old);
		}
		if (cause instanceof ConfigFileException file) {
			return new FailureAnalysis("The file %s that 'omnipaxos.config-file' names can't be used: %s."
				.formatted(file.file(), file.problem()), file.action() + ".", file);
		}
		if (cause instanceof StorageConfigurationException other) {
			return new FailureAnalysis(OTHER_NODES.formatted(other.expected(), other.found()),
					NAME_THESE_NODES.formatted(other.contents()), other);
		}
		if (cause instanceof LogsElsewhereException elsewhere) {
			return new FailureAnalysis(LOGS_ELSEWHERE.formatted(elsewhere.place()),
					USE_THEM.formatted(elsewhere.remedy(), elsewhere.storageId()), elsewhere);
		}
		if (cause instanceof RenamedLogException renamed) {
			return new FailureAnalysis(renamed.getMessage() + ".", renamed.remedy(), renamed);
		}
		if (cause instanceof MissingTransportException missing) {
			return new FailureAnalysis(NO_TRANSPORT.formatted(missing.peers()), SET_A_PORT, missing);
		}
		if (cause instanceof SameLogNameException same) {
			return new FailureAnalysis(describe(same), RENAME.formatted(same.name()), same);
		}
		if (cause instanceof LossyTypeException lossy) {
			return new FailureAnalysis("Not all of the type of the log '%s' can be stored and read again:%n%n    %s"
				.formatted(lossy.log(), String.join("%n    ".formatted(), lossy.losses())), CHANGE_THE_TYPE, lossy);
		}
		if (cause instanceof RefusedException refused) {
			return new FailureAnalysis("The replicated state %s can't be used with its commands as they are:%n%n    %s"
				.formatted(refused.state().getName(), refused.getMessage()), CHANGE_THE_STATE, refused);
		}
		return null;
	}

	private static String describe(SameLogNameException same) {
		return same.types().isEmpty()
				? "Several beans of type EntryType or StateType describe a log with the name '%s'."
					.formatted(same.name())
				: "A log is named after its type, and these have the same simple name, '%s': %s.".formatted(same.name(),
						String.join(", ", same.types()));
	}

}
