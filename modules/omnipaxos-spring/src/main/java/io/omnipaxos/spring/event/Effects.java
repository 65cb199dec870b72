package io.omnipaxos.spring.event;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.LeaderRole;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.core.annotation.AnnotatedElementUtils;

/**
 * Calls the {@link Effect @Effect} methods of an application, each on the node that has
 * its lock. There it is a subscription of the state's log with the name of the effect,
 * which {@link io.omnipaxos.node.ReplicatedLog#pause} can pause.
 *
 * @since 0.1.0
 */
public final class Effects implements SmartInitializingSingleton, SmartLifecycle {

	/** No method with {@link io.omnipaxos.spring.OnLeader} has such a role. */
	private static final String ROLES = "effect/";

	private final ConfigurableListableBeanFactory beans;

	private final ObjectProvider<ClusterLocks> locks;

	private final List<EffectMethod> methods = new ArrayList<>();

	private final List<LeaderRole> roles = new ArrayList<>();

	private volatile boolean running;

	/**
	 * Creates the caller of the effects of an application.
	 * @param beans beans with the effects and the states
	 * @param locks only requested if there are effects
	 */
	public Effects(ConfigurableListableBeanFactory beans, ObjectProvider<ClusterLocks> locks) {
		this.beans = beans;
		this.locks = locks;
	}

	/**
	 * Checks the methods before the node starts. It only has a log for locks if they are
	 * requested by then, and its first command may publish an event for an effect.
	 * @throws IllegalStateException if a method can't be called, with the reason
	 */
	@Override
	public void afterSingletonsInstantiated() {
		Set<String> names = new HashSet<>();
		for (AnnotatedMethod found : AnnotatedMethod.in(this.beans, Effect.class)) {
			Effect settings = Objects
				.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(found.method(), Effect.class));
			if (!names.add(settings.name())) {
				throw new IllegalStateException("Two effects are called '%s'".formatted(settings.name()));
			}
			if (settings.atOnce() < 1) {
				throw new IllegalStateException(
						"The effect %s must process at least one event at once".formatted(settings.name()));
			}
			if (settings.skip() && settings.attempts() < 1) {
				throw new IllegalStateException(
						"The effect %s skips events, but has no number of 'attempts'".formatted(settings.name()));
			}
			this.methods.add(effect(settings, found));
		}
		if (!this.methods.isEmpty()) {
			this.locks.getObject();
		}
		LateBeans.watch(this.beans);
	}

	@SuppressWarnings("unchecked")
	private EffectMethod effect(Effect settings, AnnotatedMethod found) {
		Method method = found.method();
		EventParameter parameter = EventParameter.of(found)
			.filter((one) -> !one.many())
			.orElseThrow(() -> new IllegalStateException(
					"%s needs a single parameter with the type of the events: Event<Booked> or Booked"
						.formatted(method)));
		EventSources sources = new EventSources(this.beans);
		List<String> states = sources.statesOf(parameter.type());
		if (states.size() != 1) {
			throw new IllegalStateException(
					"The effect %s processes %s. They must be events of one state, but belong to %s"
						.formatted(settings.name(), parameter.type(), states.isEmpty() ? "none" : states));
		}
		Class<?> wanted = EffectMethod.stateOf(method);
		sources.classOf(states.get(0))
			.filter((state) -> wanted != null && !wanted.isAssignableFrom(state))
			.ifPresent((state) -> {
				throw new IllegalStateException(
						"%s returns a command for %s, but processes events of %s".formatted(method, wanted, state));
			});
		Object bean = this.beans.getBean(found.bean());
		return new EffectMethod(settings, bean, found.callableOn(bean), parameter,
				(Replicated<Object>) this.beans.getBean(states.get(0)));
	}

	@Override
	public void start() {
		this.running = true;
		this.methods
			.forEach((method) -> this.roles.add(new LeaderRole(ROLES + method.name(), this.locks.getObject(), method)));
	}

	/**
	 * Stops the effects before anything else: running calls complete, and another node
	 * takes over.
	 */
	@Override
	public void stop(Runnable callback) {
		this.running = false;
		CompletableFuture<Void> stopped = LeaderRole.stopAll(this.roles).thenRun(this.roles::clear);
		boolean forItself = this.methods.stream().anyMatch(EffectMethod::isCaller);
		(forItself ? CompletableFuture.<Void>completedFuture(null) : stopped).thenRun(callback);
	}

	@Override
	public void stop() {
		stop(() -> {
		});
	}

	@Override
	public boolean isRunning() {
		return this.running;
	}

}
