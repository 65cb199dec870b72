package io.omnipaxos.spring.event;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

import io.omnipaxos.node.health.HealthCode;
import io.omnipaxos.node.health.HealthReason;
import org.jspecify.annotations.Nullable;

/**
 * Notices that two processes have their named tables in one database, where the rebuild
 * of one would empty the tables of the other. Each start writes a random number next to
 * the position, and a process that finds another one gives the tables up. Thread-safe.
 */
final class Claim {

	/** Shorter than the start of a node, which comes between a claim and a rebuild. */
	private static final Duration TRUSTED = Duration.ofMillis(200);

	private final String projection;

	private final Positions positions;

	private final Position row;

	private volatile long checkedAt = System.nanoTime();

	private volatile boolean lost;

	Claim(String projection, Positions positions) {
		this.projection = projection;
		this.positions = positions;
		this.row = new Position(positions.own("claim").key(), 0L, UUID.randomUUID().toString());
		positions.put(this.row);
	}

	/**
	 * Reads the row, unless that was done a moment ago.
	 * @throws PositionUnavailableException if the claim is lost, or can't be read
	 */
	void check() {
		long now = System.nanoTime();
		if (now - this.checkedAt > TRUSTED.toNanos()) {
			this.lost = !Objects.equals(this.row.history(), this.positions.row(this.row.key()).history());
			this.checkedAt = now;
		}
		HealthReason reason = reason();
		if (reason != null) {
			throw new PositionUnavailableException(reason.text(), null);
		}
	}

	/** Returns what the last check has found against the claim, if anything. */
	@Nullable HealthReason reason() {
		return this.lost ? new HealthReason(HealthCode.TABLES_SHARED,
				("Another process has taken over the tables of the projection %s, or the database was replaced."
						+ " Give each node its own database, or remove 'tables' from @Projection. Then restart")
					.formatted(this.projection))
				: null;
	}

}
