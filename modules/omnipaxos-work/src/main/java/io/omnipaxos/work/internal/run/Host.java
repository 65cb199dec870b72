package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.util.function.Consumer;
import java.util.function.Function;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.internal.method.Setup;
import io.omnipaxos.work.internal.state.RunCommand;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;

/** The node on which a run takes place. */
public interface Host {

	/** Returns whether no other node has the works of this one. */
	boolean isHeld();

	/** Returns whether no further step is to begin. */
	boolean isClosing();

	/**
	 * Submits a command until the cluster has it.
	 * @throws Unwind if another node may have the works before
	 */
	<R extends @Nullable Object> R tell(Command<WorkTable, R> command);

	/** The same for a command that needs another work, which may be in the database. */
	default <R extends @Nullable Object> R tell(String id, Command<WorkTable, R> command) {
		return tell(command);
	}

	/**
	 * Submits the last step of a job without waiting for it. It is applied before the end
	 * of the job, unless it is lost.
	 */
	default void tellSoon(RunCommand.Store step) {
		tell(step);
	}

	/** Submits the end of a run until the cluster has it. */
	default WorkCommand.Next end(RunCommand.End end, boolean ofJob) {
		return tell(end);
	}

	/**
	 * Runs a query that sees all commands that were confirmed before.
	 * @throws Unwind if another node may have the works before
	 */
	<R extends @Nullable Object> R read(Function<WorkTable, R> query);

	/** Runs a query that sees at least the commands of this node. */
	default <R extends @Nullable Object> R readLocal(Function<WorkTable, R> query) {
		return read(query);
	}

	/** Does the same without waiting, and passes the answer on if there is one. */
	default <R> void readSoon(Function<WorkTable, R> query, Consumer<R> receiver) {
		receiver.accept(readLocal(query));
	}

	/** Returns whether other works wait for a thread of this node. */
	default boolean hasQueuedRuns() {
		return false;
	}

	/** The method has come to an answer or a message. */
	default void awaits(String method, String name, Type type) {
		runs().types.remember(method, name, type);
	}

	Runs runs();

	default Setup setup() {
		return runs().setup;
	}

	/** Is told that the code of a step has returned, before that is stored. */
	default void returned(Snapshot work) {
	}

}
