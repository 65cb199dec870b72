package io.omnipaxos.work.internal.run;

import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

import io.omnipaxos.node.state.Command;
import io.omnipaxos.work.internal.base.Values;
import io.omnipaxos.work.internal.method.BeanMethod;
import io.omnipaxos.work.internal.run.Unwind.Why;
import io.omnipaxos.work.internal.state.RunCommand.Pause;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand.Next;
import io.omnipaxos.work.internal.state.WorkTable;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a method with its stored steps only, to see what it waits for. No step begins, and
 * the cluster is told nothing.
 */
public final class Replay implements Host {

	private static final Logger logger = LoggerFactory.getLogger(Replay.class);

	/** A method may compute or wait between its steps. */
	private static final int PATIENCE_SECONDS = 2;

	private final Runs runs;

	private final Map<String, Type> types = new ConcurrentHashMap<>();

	private volatile boolean paused;

	private Replay(Runs runs) {
		this.runs = runs;
	}

	/** Returns a future of what was seen in time. */
	public static CompletableFuture<Replay> of(Runs runs, Snapshot work, BeanMethod method) {
		Replay replay = new Replay(runs);
		CompletableFuture<Replay> over = new CompletableFuture<>();
		runs.setup.threads.startRun(() -> {
			try {
				new Run(new Journal(replay, Work.NONE, work, method)).run();
			}
			catch (Unwind ex) {
				logger.trace("The workflow '{}' would continue", work.label());
			}
			finally {
				over.complete(replay);
			}
		});
		return over.completeOnTimeout(replay, PATIENCE_SECONDS, TimeUnit.SECONDS);
	}

	/** Returns whether the method only waits for what is stored as waiting. */
	public boolean hasPaused() {
		return this.paused;
	}

	/** Returns the type of an answer or message that the method has come to. */
	@Nullable Type type(String name) {
		return this.types.get(name);
	}

	@Override
	public void awaits(String method, String name, Type type) {
		Host.super.awaits(method, name, type);
		this.types.put(name, type);
	}

	@Override
	public boolean isHeld() {
		return false;
	}

	@Override
	public boolean isClosing() {
		return false;
	}

	@Override
	public <R extends @Nullable Object> R tell(Command<WorkTable, R> command) {
		if (!(command instanceof Pause)) {
			throw stop();
		}
		this.paused = true;
		return Values.cast(Next.STOP);
	}

	@Override
	public <R extends @Nullable Object> R read(Function<WorkTable, R> query) {
		throw stop();
	}

	private static Unwind stop() {
		return new Unwind(Why.STOPPED, "the method only runs to see what it waits for");
	}

	@Override
	public Runs runs() {
		return this.runs;
	}

}
