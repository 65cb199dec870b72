package io.omnipaxos.autoconfigure.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;

import io.omnipaxos.autoconfigure.internal.Lookout;
import io.omnipaxos.autoconfigure.internal.NodeBackup;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.storage.StorageException;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.health.NodeHealth;
import io.omnipaxos.node.internal.backup.RunningLogs;
import io.omnipaxos.storage.internal.backup.BackupDirectory;
import io.omnipaxos.storage.internal.backup.BackupTarget;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Takes a backup in each interval in which it is this node's turn, or in which the voters
 * before it don't answer that they are ready to.
 */
final class ScheduledBackups extends Lookout implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(ScheduledBackups.class);

	private static final String TOPIC = "backup-ready";

	private static final byte[] READY = { 1 };

	private static final Duration PATIENCE = Duration.ofSeconds(2);

	private static final Duration LONGEST_PAUSE = Duration.ofSeconds(10);

	/**
	 * An attempt may read all data and delay writes, so it is not repeated at each look.
	 */
	private static final int LOOKS_AFTER_FAILURE = 30;

	private final ScheduledExecutorService thread;

	private final OmniPaxosNode node;

	private final NodeHealth health;

	private final @Nullable BackupDirectory directory;

	private final Turns turns;

	private volatile @Nullable Instant latest;

	/** Each look extends this, so it passes if one hangs, as on a share that is away. */
	private volatile Instant readyUntil = Instant.MIN;

	private int looksToSkip;

	/** The last backup of this process, which counts even if its file was moved away. */
	private @Nullable Written written;

	/**
	 * Creates a schedule.
	 * @param directory where to write, or {@code null} for no backups
	 */
	ScheduledBackups(ScheduledExecutorService thread, OmniPaxosNode node, NodeHealth health,
			@Nullable BackupDirectory directory, Duration interval) {
		super(thread, Collections.min(List.of(interval.dividedBy(10), LONGEST_PAUSE)));
		this.thread = thread;
		this.node = node;
		this.health = health;
		this.directory = directory;
		this.turns = new Turns(interval);
	}

	boolean isEnabled() {
		return this.directory != null;
	}

	Duration interval() {
		return this.turns.interval();
	}

	/** Returns the seconds since this node's latest backup of the present history. */
	double age() {
		Instant time = this.latest;
		return (time != null) ? (double) Duration.between(time, Instant.now()).toSeconds() : Double.POSITIVE_INFINITY;
	}

	@Override
	public void start() {
		if (isEnabled()) {
			this.node.exchange()
				.answer(TOPIC, (from, none) -> CompletableFuture.completedFuture(isReady() ? READY : new byte[0]));
			super.start();
		}
	}

	@Override
	protected void look() {
		if (this.directory == null || this.looksToSkip-- > 0) {
			return;
		}
		this.looksToSkip = 0;
		Instant now = Instant.now();
		this.readyUntil = now.plus(interval().dividedBy(4));
		try {
			takeIfDue(this.directory, now);
		}
		catch (IOException | RuntimeException ex) {
			this.readyUntil = Instant.MIN;
			this.looksToSkip = LOOKS_AFTER_FAILURE;
			// The stop of the node ends a backup in progress.
			logger.atLevel(isRunning() ? Level.ERROR : Level.DEBUG)
				.log("The scheduled backup to {} has failed, and is tried again: {}", this.directory,
						(ex instanceof StorageException || ex instanceof IllegalStateException) ? ex.getMessage()
								: ex.toString());
		}
	}

	private void takeIfDue(BackupDirectory backups, Instant now) throws IOException {
		long history = RunningLogs.historyOf(this.node);
		List<Instant> times = new ArrayList<>(backups.times(history));
		if (this.written != null && this.written.history() == history) {
			times.add(this.written.time());
		}
		// A time in the future is from a wrong clock, and must not hide that none is
		// taken.
		Instant last = times.stream().filter((time) -> !time.isAfter(now)).max(Comparator.naturalOrder()).orElse(null);
		this.latest = last;
		boolean taken = last != null && this.turns.numberOf(last) == this.turns.numberOf(now);
		if (!taken && this.health.isUp() && hasTurn(now)) {
			Path file = backups.add(now, this::write);
			this.written = new Written(history, now);
			this.latest = now;
			logger.info("The scheduled backup {} is written and checked", file);
		}
	}

	/** Returns whether the other voters can leave this node its turns. */
	boolean isReady() {
		return Instant.now().isBefore(this.readyUntil) && this.health.isUp();
	}

	private boolean hasTurn(Instant now) {
		NodeId self = this.node.config().server().pid();
		return this.turns
			.takerAt(now, this.node.configuration().nodes(), (voter) -> voter.equals(self) || isReady(voter))
			.equals(Optional.of(self));
	}

	/** Nodes without a directory do not answer. */
	private boolean isReady(NodeId peer) {
		return this.node.exchange()
			.ask(peer, TOPIC, new byte[0], PATIENCE)
			.handle((answer, silence) -> Arrays.equals(answer, READY))
			.join();
	}

	private long write(BackupTarget target) throws IOException {
		try (RunningLogs logs = new RunningLogs(this.node)) {
			NodeBackup backup = new NodeBackup(this.node, logs);
			backup.write(backup::confirmedEnds, target);
			logs.checkNotInDoubt();
		}
		// Read last, so that a backup with entries never has the history of empty logs.
		return RunningLogs.historyOf(this.node);
	}

	@Override
	public void close() {
		this.thread.shutdown();
	}

	private record Written(long history, Instant time) {
	}

}
