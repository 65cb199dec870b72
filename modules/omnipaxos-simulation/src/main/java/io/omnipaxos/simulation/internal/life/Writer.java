package io.omnipaxos.simulation.internal.life;

import java.time.Duration;
import java.util.SplittableRandom;

import io.omnipaxos.core.AppendRefusedException;

/**
 * Appends to the journal during a storm without waiting for answers, and reads its
 * length. So there are always messages in flight when a leader or a link is lost.
 */
final class Writer implements Runnable {

	private static final String MARK = "~";

	private static final int LONGEST_PAUSE_MILLIS = 80;

	private final World<?> world;

	private final Ledger ledger;

	private final SplittableRandom random;

	private final String name;

	private final int member;

	/**
	 * Creates a writer.
	 * @param act act in which it writes
	 * @param member index of the member to which it writes
	 */
	Writer(World<?> world, Ledger ledger, int act, int member) {
		this.world = world;
		this.ledger = ledger;
		this.random = world.newRandom();
		this.name = "%s%s-%s-".formatted(MARK, act, member);
		this.member = member;
	}

	/** Returns whether a text was written by such a writer. */
	static boolean hasWritten(String text) {
		return text.startsWith(MARK);
	}

	@Override
	public void run() {
		long end = this.world.people().now() + EventPlan.STORM.toNanos();
		for (int entry = 0; this.world.people().now() < end; entry++) {
			if (this.random.nextInt(3) == 0) {
				look();
			}
			else {
				write(this.name + entry);
			}
			Deed.sleep(Duration.ofMillis(this.random.nextLong(LONGEST_PAUSE_MILLIS)));
		}
	}

	/** Checks that a read sees everything that was answered before. */
	private void look() {
		long least = this.ledger.length();
		this.world.member(this.random.nextInt(5))
			.ask((server) -> server.textLog().log().readBarrier())
			.thenAccept((length) -> this.world.people()
				.start("answer", () -> this.ledger.check(length >= least,
						() -> "Of %s entries that were answered for, a read sees %s".formatted(least, length))));
	}

	private void write(String text) {
		this.world.member(this.member)
			.ask((server) -> server.textLog().log().append(text))
			.whenComplete((where, failure) -> {
				if (failure instanceof AppendRefusedException) {
					this.ledger.refused(text);
				}
				else if (failure == null) {
					this.world.people().start("answer", () -> this.ledger.appended(text, where));
				}
			});
	}

}
