package io.omnipaxos.work.internal.method;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

import io.omnipaxos.support.internal.threads.Backoff;
import io.omnipaxos.work.Steps;
import io.omnipaxos.work.internal.base.Failure;
import io.omnipaxos.work.internal.base.Pauses;
import io.omnipaxos.work.internal.data.Step;
import org.jspecify.annotations.Nullable;

/**
 * What a method has set on its {@link Steps}.
 *
 * @param attempts how often a step is run before it fails
 * @param fatal exceptions after which it is not run again
 * @param isolation level of its transaction, or {@code null} for the database's default
 * @param atOnce how many branches are in progress at most
 * @param perSecond how many steps of branches begin in a second, or zero for any number
 * @param settings the calls that have set these
 */
public record Options(int attempts, List<Class<? extends Throwable>> fatal, Backoff pauses, @Nullable Duration timeout,
		boolean transactional, @Nullable Integer isolation, int atOnce, int perSecond, List<Setting> settings) {

	public static final Options DEFAULT = new Options(Integer.MAX_VALUE, List.of(), Step.RETRY_PAUSES, null, false,
			null, Integer.MAX_VALUE, 0, List.of());

	/** Those of JDBC, from READ UNCOMMITTED to SERIALIZABLE. */
	private static final Set<Integer> ISOLATION_LEVELS = Set.of(1, 2, 4, 8);

	public Options withAttempts(int most) {
		check(most > 0, "A step can't have %s attempts".formatted(most));
		return new Options(most, this.fatal, this.pauses, this.timeout, this.transactional, this.isolation, this.atOnce,
				this.perSecond, and("attempts", false));
	}

	public Options withFatal(Class<? extends Throwable> type) {
		List<Class<? extends Throwable>> more = Stream
			.<Class<? extends Throwable>>concat(this.fatal.stream(), Stream.of(Objects.requireNonNull(type)))
			.toList();
		return new Options(this.attempts, more, this.pauses, this.timeout, this.transactional, this.isolation,
				this.atOnce, this.perSecond, and("failOn", false));
	}

	public Options withPauses(Duration first, Duration longest) {
		check(isUsable(first) && isUsable(longest) && first.compareTo(longest) <= 0,
				"Pauses can't grow from %s to %s. They take a millisecond to a hundred years".formatted(first,
						longest));
		return new Options(this.attempts, this.fatal, new Backoff(first, longest), this.timeout, this.transactional,
				this.isolation, this.atOnce, this.perSecond, and("pauses", false));
	}

	public Options withTimeout(Duration limit) {
		check(isUsable(limit), "A timeout takes a millisecond to a hundred years, and not " + limit);
		return new Options(this.attempts, this.fatal, this.pauses, limit, this.transactional, this.isolation,
				this.atOnce, this.perSecond, and("timeout", false));
	}

	public Options inTransaction() {
		return new Options(this.attempts, this.fatal, this.pauses, this.timeout, true, this.isolation, this.atOnce,
				this.perSecond, and("inTransaction", false));
	}

	public Options inTransaction(int level) {
		check(ISOLATION_LEVELS.contains(level),
				"%s is no isolation level. Pass one such as Connection.TRANSACTION_SERIALIZABLE".formatted(level));
		return new Options(this.attempts, this.fatal, this.pauses, this.timeout, true, level, this.atOnce,
				this.perSecond, and("inTransaction", false));
	}

	public Options withAtOnce(int most) {
		check(most > 0, "At least one branch has to run at once, and not " + most);
		return new Options(this.attempts, this.fatal, this.pauses, this.timeout, this.transactional, this.isolation,
				most, this.perSecond, and("atOnce", true));
	}

	public Options withPerSecond(int most) {
		check(most > 0, "At least one step has to begin in a second, and not " + most);
		return new Options(this.attempts, this.fatal, this.pauses, this.timeout, this.transactional, this.isolation,
				this.atOnce, most, and("perSecond", true));
	}

	private List<Setting> and(String option, boolean forBranches) {
		return Stream.concat(this.settings.stream(), Stream.of(new Setting(option, forBranches))).toList();
	}

	/** Returns whether a step has failed for the last time. */
	public boolean isLast(int attempt, Throwable thrown) {
		return attempt >= this.attempts || isFatal(thrown);
	}

	public boolean isFatal(Throwable thrown) {
		return Failure.causes(thrown).anyMatch((cause) -> this.fatal.stream().anyMatch((one) -> one.isInstance(cause)));
	}

	static boolean isUsable(Duration time) {
		return time.compareTo(Pauses.LONGEST) <= 0 && time.compareTo(Duration.ofMillis(1)) >= 0;
	}

	private static void check(boolean right, String otherwise) {
		if (!right) {
			throw new IllegalArgumentException(otherwise);
		}
	}

	/** Steps that tell their options. */
	public interface Source {

		Options options();

	}

	/** One call that has set an option. It equals no other call. */
	public static final class Setting {

		private final String option;

		private final boolean forBranches;

		Setting(String option, boolean forBranches) {
			this.option = option;
			this.forBranches = forBranches;
		}

		public String option() {
			return this.option;
		}

		public boolean isForBranches() {
			return this.forBranches;
		}

	}

}
