package io.omnipaxos.node.state;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.internal.follow.LogSubscription;
import io.omnipaxos.node.internal.inspect.EffectBacklogs;
import io.omnipaxos.node.internal.server.DefaultReplicatedLog;
import io.omnipaxos.node.state.StateEntry.Pause;
import io.omnipaxos.support.internal.text.LogLines;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The effects of a state on one node. Thread-safe.
 *
 * @param state the state
 * @param types its commands and events
 * @param log its log
 * @param needs records which events the effects need
 * @param submissions appends the results to the log
 * @param <S> type of the state
 */
record LiveEffects<S>(LiveState<S> state, CommandTypes<S> types, DefaultReplicatedLog<byte[]> log, EffectNeeds needs,
		Submissions<S> submissions) implements StateEffects<S>, EffectBacklogs {

	private static final Logger logger = LoggerFactory.getLogger(LiveEffects.class);

	private static final int MAX_NAME = 100;

	@Override
	public void need(String effect, Class<?> type) {
		this.types.events().checkWanted(type);
		if (effect.isEmpty() || effect.length() > MAX_NAME) {
			throw new IllegalArgumentException("The name of an effect has 1 to %s characters, and this one has %s"
				.formatted(MAX_NAME, effect.length()));
		}
		this.needs.add(effect, this.types.events().namesOf(type));
	}

	@Override
	public <E> Subscription follow(String effect, Class<E> type, EventEffect<S, E> work, FollowOptions options) {
		need(effect, type);
		EffectFeed<S, E> feed = new EffectFeed<>(this, effect, type, work, options.attempts());
		LogSubscription<?> subscription = (LogSubscription<?>) this.log
			.follow(Math.max(this.log.indexes().decided(), 0), feed, options.named(effect));
		feed.until(subscription::isClosed);
		return subscription;
	}

	@Override
	public CompletableFuture<Void> forget(String effect) {
		if (this.needs.has(effect)) {
			return CompletableFuture.failedFuture(new IllegalArgumentException(
					"This node has the effect %s. Send 'forget' once no node has it".formatted(effect)));
		}
		return this.state.now((machine) -> machine.open().effects())
			.thenCompose((known) -> known.contains(effect)
					? this.needs.awaitGone(effect).thenCompose((gone) -> this.submissions.forget(effect))
					: CompletableFuture.failedFuture(new IllegalArgumentException(
							"The state has no effect '%s', but %s".formatted(effect, known))));
	}

	@Override
	public CompletableFuture<List<Backlog>> backlogs() {
		return this.state.now((machine) -> machine.open().backlogs());
	}

	/**
	 * Pauses an effect on all nodes, or resumes it.
	 * @return whether it exists
	 */
	boolean pause(String effect, boolean paused) {
		boolean known = this.needs.has(effect) || this.state.machine().open().effects().contains(effect);
		if (known) {
			this.log.append(StateEntryCodec.encode(new Pause(effect, paused))).whenComplete((where, refusal) -> {
				if (refusal != null) {
					logger.warn("The effect {} is {} on this node only. Try again", LogLines.escape(effect),
							paused ? "paused" : "resumed", refusal);
				}
			});
		}
		return known;
	}

	/** Another state determines which effects are paused. For the state's thread. */
	void pausesChanged(Set<String> before, Set<String> after) {
		before.stream()
			.filter((effect) -> !after.contains(effect))
			.forEach((effect) -> this.log.followers().pause(effect, false));
		after.stream()
			.filter((effect) -> !before.contains(effect))
			.forEach((effect) -> this.log.followers().pause(effect, true));
	}

}
