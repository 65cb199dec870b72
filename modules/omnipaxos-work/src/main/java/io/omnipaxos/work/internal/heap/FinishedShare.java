package io.omnipaxos.work.internal.heap;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.work.internal.base.JobIds;
import io.omnipaxos.work.internal.base.RareWarning;
import io.omnipaxos.work.internal.base.Texts;
import io.omnipaxos.work.internal.data.Retention;
import io.omnipaxos.work.internal.state.Archive;
import io.omnipaxos.work.internal.state.Footprint.Stage;
import io.omnipaxos.work.internal.state.RoomCommand.Keep;
import io.omnipaxos.work.internal.state.UserCommand.Erase;
import io.omnipaxos.work.internal.state.Work;
import io.omnipaxos.work.internal.state.WorkCommand;
import io.omnipaxos.work.internal.state.WorkTable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes room when the finished works of a table without an {@link Archive} take more than
 * half of the {@link Room}. Jobs with generated ids go first, and the oldest results once
 * the room gets short. An id that a caller has chosen only goes if all starts would soon
 * be refused otherwise. Thread-safe.
 */
public final class FinishedShare {

	private static final Logger logger = LoggerFactory.getLogger(FinishedShare.class);

	/** Values of up to so many characters are not worth a command. */
	private static final int SHORT = 32;

	/** The rest of the {@code Upkeep} waits for these commands. */
	private static final int ERASED_AT_ONCE = 5000;

	private final Replicated<WorkTable> table;

	private final InstantSource clock;

	private final Room room;

	private final RareWarning warning = new RareWarning();

	public FinishedShare(Replicated<WorkTable> table, InstantSource clock) {
		this.table = table;
		this.clock = clock;
		this.room = Room.of(table.log());
	}

	public CompletableFuture<Void> tick() {
		return this.table.readLocal((works) -> reported(works, plan(works, this.room)))
			.thenCompose((commands) -> CompletableFuture
				.allOf(commands.stream().map(this.table::submit).toArray(CompletableFuture<?>[]::new)));
	}

	/** Returns the commands that make room, in their order. */
	public static List<? extends WorkCommand<?>> plan(WorkTable works, Room room) {
		long share = room.limit() / 2;
		long total = works.footprint.of(Stage.FINISHED);
		if (works.archive != null || total <= share) {
			return List.of();
		}
		long jobs = 0;
		long results = 0;
		for (String id : works.ended()) {
			jobs += JobIds.isGenerated(id) ? works.work(id).bytes : 0;
			results += bytesOfValues(id, works.work(id));
		}
		if (works.finished.hasSpareJobs() && jobs > share / 4) {
			// Half of the jobs go for any surplus.
			return forgetDownTo(works, total - 1);
		}
		if (room.used() < room.limit() * 0.75) {
			return List.of();
		}
		long ids = total - results;
		// Callers must be able to read recent results, however many ids there are.
		long forResults = Math.max(share - ids, share / 8);
		if (results > forResults) {
			return eraseOldest(works, results - forResults * 9 / 10);
		}
		long limit = room.steadyLimit();
		return (ids > limit / 2 && room.used() >= limit * 0.9)
				? forgetDownTo(works, Math.max(limit / 2, total - limit / 10)) : List.of();
	}

	/** Returns what an erasure would save, or zero if that is little. */
	private static long bytesOfValues(String id, Work work) {
		long characters = (long) work.length - id.length();
		return (characters > SHORT) ? (work.wide ? 2L : 1L) * characters : 0;
	}

	private static List<Erase> eraseOldest(WorkTable works, long bytes) {
		List<Erase> commands = new ArrayList<>();
		long left = bytes;
		for (String id : works.ended()) {
			long saved = bytesOfValues(id, works.work(id));
			if (saved > 0 && left > 0 && commands.size() < ERASED_AT_ONCE) {
				commands.add(new Erase(id));
				left -= saved;
			}
		}
		return commands;
	}

	private List<? extends WorkCommand<?>> reported(WorkTable works, List<? extends WorkCommand<?>> commands) {
		if (!commands.isEmpty() && commands.get(commands.size() - 1) instanceof Erase last && this.warning.isDue()) {
			long age = this.clock.millis() - works.work(last.id()).since;
			logger.warn("The results of finished workflows are dropped after {} instead of {}, because they fill their"
					+ " share of the heap. Their IDs stay taken. Raise the heap, return smaller results, or lower"
					+ " 'omnipaxos.work.retention'", Texts.of(Duration.ofMillis(Math.max(0, age))),
					Texts.of(works.finished.time()));
		}
		return commands;
	}

	/** The limit is lifted again, because each large result would displace many ids. */
	private static List<Keep> forgetDownTo(WorkTable works, long bytes) {
		long millis = works.finished.time().toMillis();
		int most = works.finished.most();
		return List.of(new Keep(new Retention(millis, most, bytes)), new Keep(Retention.of(millis, most)));
	}

}
