package io.omnipaxos.node.internal.follow;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Lets the new subscription of a store take over the standing of its failed one. Not
 * thread-safe.
 */
final class Succession {

	private static final int MAX_VACANCIES = 100;

	/** Failed stores that have not followed again, by the keys of their subscriptions. */
	private final Map<Object, Vacancy> vacancies = new LinkedHashMap<>();

	/** Vacancies that an unnamed listener has filled, by the key of its subscription. */
	private final Map<Object, Vacancy> guessed = new HashMap<>();

	/** Successors that were added before the end of a subscription, by its key. */
	private final Map<Object, LogSubscription<?>> early = new HashMap<>();

	/**
	 * Takes a subscription that has not started yet.
	 * @param open the other subscriptions that have not ended
	 * @return key of the failed subscription that it replaces, or {@code null}
	 */
	@Nullable Object added(LogSubscription<?> subscription, List<? extends LogSubscription<?>> open) {
		if (subscription.isInBackground()) {
			return null;
		}
		ListenerReport next = subscription.report();
		for (LogSubscription<?> other : open) {
			if (other.mayBeFailing() && other.report().isContinuedBy(next)) {
				this.early.put(other.key(), subscription);
				return null;
			}
		}
		// An export may retry by closing and following again, so a close ends the guess.
		Vacancy filled = this.vacancies.values()
			.stream()
			.filter((vacancy) -> (!vacancy.closed() || next.declaredState()) && vacancy.report().isContinuedBy(next))
			.min(Comparator.comparing(Vacancy::closed))
			.orElse(null);
		if (filled == null) {
			return null;
		}
		this.vacancies.remove(filled.key());
		fill(filled, subscription);
		return filled.key();
	}

	private void fill(Vacancy vacancy, LogSubscription<?> successor) {
		if (!vacancy.closed() && !successor.report().isNamed()) {
			this.guessed.put(successor.key(), vacancy);
		}
		successor.succeed(vacancy.report());
	}

	/**
	 * Takes a subscription that has ended, or was closed after its end.
	 * @param wasOpen whether it has ended just now
	 * @return whether another one replaces it now
	 */
	boolean ended(LogSubscription<?> subscription, boolean wasOpen) {
		Object key = subscription.key();
		ListenerReport last = subscription.report();
		LogSubscription<?> successor = this.early.remove(key);
		if (!last.ended() || !last.isOfStore()) {
			return false;
		}
		if (successor != null && !successor.isClosed()) {
			fill(new Vacancy(key, last, subscription.isDismissed()), successor);
			return true;
		}
		if (wasOpen || this.vacancies.containsKey(key)) {
			this.vacancies.put(key, new Vacancy(key, last, subscription.isDismissed()));
		}
		if (this.vacancies.size() > MAX_VACANCIES) {
			this.vacancies.remove(this.vacancies.keySet().iterator().next());
		}
		return false;
	}

	/**
	 * Takes back a guess whose successor was closed, because that was no store.
	 * @return the failure that counts again, or {@code null}
	 */
	@Nullable Vacancy reopened(LogSubscription<?> ended) {
		if (ended.isDismissed()) {
			this.guessed.values().removeIf((vacancy) -> vacancy.key().equals(ended.key()));
		}
		Vacancy vacancy = this.guessed.remove(ended.key());
		if (vacancy == null || ended.failure().isPresent()) {
			return null;
		}
		this.vacancies.put(vacancy.key(), vacancy);
		return vacancy;
	}

	record Vacancy(Object key, ListenerReport report, boolean closed) {
	}

}
