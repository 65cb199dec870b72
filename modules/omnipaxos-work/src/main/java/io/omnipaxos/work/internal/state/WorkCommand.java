package io.omnipaxos.work.internal.state;

import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import org.jspecify.annotations.Nullable;

/**
 * What nodes tell the {@link WorkTable}. Each may be submitted again if its outcome is
 * not known.
 * <p>
 * Their simple names are stored. Nodes of the previous release apply these commands, too,
 * so what they do must not change. A new command, or a new effect, waits for
 * {@link WorkTable#level()}.
 * <p>
 * Snapshots also list the applied commands by their type names. Those of 0.0.5 keep the
 * names that they had there, or it would refuse every snapshot that has a new field.
 */
public sealed interface WorkCommand<R extends @Nullable Object> extends Command<WorkTable, R>
		permits RunCommand, WorkerCommand, UserCommand, TimerCommand, RoomCommand, ArchiveCommand, Report {

	/** NullAway does not see from the type argument that a command may return nothing. */
	@Override
	@SuppressWarnings("NullAway")
	@Nullable R applyTo(WorkTable table, Applied at);

	/** What a run does next. */
	enum Next {

		CONTINUE,

		/** Undo what was done. */
		CANCEL,

		/** Begin no further step, because the method is paused. */
		PAUSE,

		/** It is not the turn of this run any more. */
		STOP;

		/** Returns it for a run whose turn it is. */
		public static Next of(WorkTable table, Work work) {
			if (work.cancelling) {
				return CANCEL;
			}
			Gate gate = table.gates().get(work.method);
			return (gate != null && gate.paused) ? PAUSE : CONTINUE;
		}

	}

}
