package io.omnipaxos.bucket4j;

import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.internal.heap.Room;
import io.omnipaxos.node.state.Replicated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How many buckets there may be, by the setting and by the heap. Thread-safe. */
final class BucketLimit {

	private static final Logger logger = LoggerFactory.getLogger(BucketLimit.class);

	private static final int WARNING_PERCENT = 70;

	/** The log warns again only after the usage has fallen below this. */
	private static final int CALM_PERCENT = 60;

	private final Replicated<BucketTable> table;

	private final int most;

	private final AtomicBoolean warned = new AtomicBoolean();

	BucketLimit(Replicated<BucketTable> table, int most) {
		this.table = table;
		this.most = most;
	}

	/** Returns the limit for the next swap, which only applies to a new bucket. */
	int present() {
		Room room = Room.of(this.table.log());
		return room.refuses(room.size(this.table.log().name())) ? 0 : this.most;
	}

	void warnIfNear(int buckets) {
		long percent = 100L * buckets / this.most;
		if (percent < CALM_PERCENT) {
			this.warned.set(false);
		}
		else if (percent >= WARNING_PERCENT && !this.warned.getAndSet(true)) {
			logger.warn("The buckets take {}% of their limit of {}. At 100%, calls for new keys fail. Raise"
					+ " 'omnipaxos.bucket4j.max-buckets'", percent, this.most);
		}
	}

	IllegalStateException refusal(int limit) {
		return new IllegalStateException("There is no room for another bucket until others expire. "
				+ ((limit < this.most) ? Room.of(this.table.log()).describe()
						: "To keep more than %s, raise 'omnipaxos.bucket4j.max-buckets'".formatted(this.most)));
	}

}
