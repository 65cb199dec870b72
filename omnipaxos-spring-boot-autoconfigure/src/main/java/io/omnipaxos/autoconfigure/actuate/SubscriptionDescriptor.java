package io.omnipaxos.autoconfigure.actuate;

import java.time.Instant;
import java.util.Locale;

import io.omnipaxos.node.SubscriptionStatus;
import org.jspecify.annotations.Nullable;

/**
 * Description of a subscription of this node.
 *
 * @param name its name, by default that of the listener's class
 * @param condition {@code following}, {@code waiting}, {@code paused} or {@code failed}
 * @param position index of the listener's next entry
 * @param behind number of decided entries that the listener has not processed
 * @param reason what blocks it, or {@code null} while it runs
 * @param since when it became blocked, or {@code null} while it runs
 * @param lateMillis time since the first entry was decided that the listener has not
 * processed
 * @since 0.1.0
 */
public record SubscriptionDescriptor(String name, String condition, long position, long behind, @Nullable String reason,
		@Nullable Instant since, long lateMillis) {

	static SubscriptionDescriptor of(SubscriptionStatus status) {
		return new SubscriptionDescriptor(status.name(), status.condition().name().toLowerCase(Locale.ROOT),
				status.position(), status.behind(), status.reason(), status.since(), status.late().toMillis());
	}

}
