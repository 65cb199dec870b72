package io.omnipaxos.spring.event;

import java.lang.reflect.Method;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import io.omnipaxos.node.FollowOptions;
import io.omnipaxos.node.Subscription;
import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Event;
import io.omnipaxos.node.state.EventEffect;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.LeaderRole;
import io.omnipaxos.support.internal.text.LogLines;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.core.ResolvableType;

/**
 * A method with {@link Effect @Effect}, which is called while this node has the role for
 * it.
 */
final class EffectMethod implements EventEffect<Object, Object>, LeaderRole.Listener {

	private static final Logger logger = LoggerFactory.getLogger(EffectMethod.class);

	private final Effect settings;

	private final Object bean;

	private final Method method;

	private final EventParameter parameter;

	private final Replicated<Object> state;

	private @Nullable Subscription subscription;

	/** Each call holds the read lock. The write lock waits until there is none. */
	private final ReentrantReadWriteLock calls = new ReentrantReadWriteLock();

	/**
	 * Creates the caller of a method.
	 * @throws IllegalArgumentException if the state has no such events
	 */
	EffectMethod(Effect settings, Object bean, Method method, EventParameter parameter, Replicated<Object> state) {
		this.settings = settings;
		this.bean = bean;
		this.method = method;
		this.parameter = parameter;
		this.state = state;
		state.effects().need(settings.name(), parameter.type());
	}

	/**
	 * Returns the class of the state whose commands a method returns, or {@code null} if
	 * it returns none.
	 * @throws IllegalStateException if it returns something else
	 */
	static @Nullable Class<?> stateOf(Method method) {
		if (method.getReturnType() == void.class) {
			return null;
		}
		if (!Command.class.isAssignableFrom(method.getReturnType())) {
			throw new IllegalStateException("%s must return a command with the result, or nothing".formatted(method));
		}
		return ResolvableType.forMethodReturnType(method).as(Command.class).getGeneric(0).resolve(Object.class);
	}

	String name() {
		return this.settings.name();
	}

	@Override
	public void granted(ClusterLock lock) {
		FollowOptions options = FollowOptions.DEFAULT.retrying()
			.attempts(this.settings.skip() ? 0 : this.settings.attempts());
		this.subscription = follow(this.parameter.type(), options);
	}

	@SuppressWarnings("unchecked")
	private Subscription follow(Class<?> type, FollowOptions options) {
		// Each event is an object of a class that the method accepts.
		return this.state.effects().follow(this.settings.name(), (Class<Object>) type, this, options);
	}

	/**
	 * Waits for the method to return, however long it takes. Otherwise, the next node
	 * would call it for the same event.
	 */
	@Override
	public void revoked(ClusterLock lock) {
		Subscription ending = this.subscription;
		this.subscription = null;
		if (ending != null) {
			ending.close();
			if (!this.calls.writeLock().tryLock()) {
				this.calls.writeLock().lock();
				// The result of the call is submitted after that.
				ending.close();
			}
			this.calls.writeLock().unlock();
		}
	}

	/** Returns whether this is called by the method, and would wait for itself. */
	boolean isCaller() {
		return this.calls.getReadHoldCount() > 0;
	}

	@Override
	public boolean isAble() {
		return this.state.status().condition().isUsable();
	}

	@Override
	@SuppressWarnings("unchecked")
	public @Nullable Command<Object, ?> on(Event<Object> event) {
		this.calls.readLock().lock();
		try {
			return (Command<Object, ?>) AnnotatedMethod.call(this.method, this.bean, this.parameter.argument(event));
		}
		finally {
			this.calls.readLock().unlock();
		}
	}

	@Override
	public boolean givesUp(Event<Object> event, int attempts, Throwable reason) {
		boolean last = this.settings.skip() && attempts >= this.settings.attempts();
		if (last) {
			logger.error("The effect {} skips a {}, with the key {}, after {} attempts", this.settings.name(),
					event.value().getClass().getSimpleName(), event.key(), attempts, LogLines.escape(reason));
		}
		return last;
	}

	@Override
	public int atOnce() {
		return this.settings.atOnce();
	}

}
