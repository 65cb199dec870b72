package io.omnipaxos.node.state;

import org.jspecify.annotations.Nullable;

/**
 * Status of a replicated state on this node.
 *
 * @param applied index of the next command
 * @param condition whether it can be used
 * @param problem the problem and how to fix it, or {@code null}. If the state is
 * {@linkplain Condition#RUNNING running}, this is not urgent
 * @param warning type of the problem of a running state, or {@code null}
 */
public record StateStatus(long applied, Condition condition, @Nullable String problem, @Nullable Warning warning) {

	/** Creates the status of a state without a warning. */
	public StateStatus(long applied, Condition condition, @Nullable String problem) {
		this(applied, condition, problem, null);
	}

	/** Whether a state can be used. */
	public enum Condition {

		/** Commands are applied as they are decided. */
		RUNNING,

		/** This node differs from the majority: a command is not deterministic. */
		DIVERGED,

		/** The state is being rebuilt after an error, such as a full heap. */
		RECOVERING,

		/** A command is unknown to this version of the application. */
		WAITING_FOR_UPGRADE,

		/**
		 * Needs an operator: an entry of the log can't be applied, the log itself has
		 * failed on this node, such as with a full disk, or commands are refused because
		 * the clock of this node may be wrong.
		 */
		FAILED;

		/**
		 * Returns whether work that needs the state should stay on this node. If the
		 * state waits for an upgrade or an operator, that of another node may be usable.
		 */
		public boolean isUsable() {
			return this == RUNNING || this == RECOVERING;
		}

	}

	/** Problems that an operator should fix while the state is running. */
	public enum Warning {

		/** Snapshots fail, so the log keeps growing. */
		SNAPSHOT_FAILED,

		/** An effect is so far behind that commands will be refused. */
		EFFECT_BEHIND,

		/** The clock of a node is wrong, or was. */
		CLOCK_OFF

	}

}
