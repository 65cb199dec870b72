package io.omnipaxos.spring.event;

import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.event.ProjectionMethod.Transaction;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import io.omnipaxos.spring.internal.PersistenceContexts;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The methods of a projection. For one thread. */
final class EventMethods {

	private static final Comparator<AnnotatedMethod> BY_NAME = Comparator
		.comparing((one) -> one.method().getName() + List.of(one.method().getGenericParameterTypes()));

	/** The copy for a method that only empties the tables. */
	static final Object NOTHING = new Object();

	private final List<Taking> taking;

	private final @Nullable ProjectionMethod startOver;

	private final @Nullable ProjectionMethod empty;

	/** Returns the methods that accept events of a class. */
	private final Map<Class<?>, List<Taking>> byClass = new HashMap<>();

	/**
	 * Reads the methods of a bean.
	 * @param found its name, and its class without proxies
	 * @param named whether it names its tables
	 * @param check is called for each of its methods
	 * @throws IllegalStateException if its methods can't be called
	 */
	EventMethods(ConfigurableBeanFactory beans, Map.Entry<String, Class<?>> found, boolean named,
			Consumer<AnnotatedMethod> check) {
		Object bean = beans.getBean(found.getKey());
		Stream<AnnotatedMethod> declared = methods(found, OnEvents.class).stream();
		// The order of reflection may differ between processes.
		this.taking = (named ? declared.sorted(BY_NAME) : declared).map((method) -> Taking.of(beans, bean, method))
			.toList();
		if (this.taking.isEmpty()) {
			throw new IllegalStateException(
					"%s is a projection without a method that has @OnEvents".formatted(found.getValue().getName()));
		}
		List<AnnotatedMethod> anew = methods(found, StartOver.class);
		Map<Integer, ProjectionMethod> byParameters = new HashMap<>();
		for (AnnotatedMethod one : anew) {
			int count = one.method().getParameterCount();
			if (count > 1 || (count == 0 && !named)
					|| byParameters.put(count, ProjectionMethod.of(beans, bean, one)) != null) {
				throw new IllegalStateException(("%s needs a single method with @StartOver, with one parameter. If it"
						+ " names its 'tables', it may also have one without")
					.formatted(found.getValue().getName()));
			}
		}
		Stream.of(methods(found, OnEvents.class), anew).flatMap(List::stream).forEach(check);
		this.startOver = byParameters.get(1);
		this.empty = byParameters.get(0);
	}

	private static List<AnnotatedMethod> methods(Map.Entry<String, Class<?>> bean,
			Class<? extends Annotation> annotation) {
		List<AnnotatedMethod> methods = AnnotatedMethod.of(bean, annotation);
		methods.stream().filter((one) -> one.method().getReturnType() != void.class).findFirst().ifPresent((one) -> {
			throw new IllegalStateException(
					"%s must return nothing, because nothing waits for a result".formatted(one.method()));
		});
		return methods;
	}

	/** Returns the classes of the events that are processed. */
	List<Class<?>> types() {
		return this.taking.stream().<Class<?>>map(Taking::type).toList();
	}

	boolean canStartOver() {
		return takesCopy() || canEmpty();
	}

	boolean takesCopy() {
		return this.startOver != null;
	}

	boolean canEmpty() {
		return this.empty != null;
	}

	/**
	 * Checks whether the projection can start over with an object of a class.
	 * @throws IllegalStateException if not
	 */
	void checkStartOver(Class<?> state) {
		if (this.startOver != null && !this.startOver.method().getParameterTypes()[0].isAssignableFrom(state)) {
			throw new IllegalStateException(
					"%s must accept a %s, with which it is called".formatted(this.startOver.method(), state.getName()));
		}
	}

	/** Calls the method that starts over, and returns what the transaction returns. */
	boolean startOver(Object state, Transaction transaction) {
		if (NOTHING.equals(state)) {
			return Objects.requireNonNull(this.empty).call(state, transaction, UnaryOperator.identity());
		}
		checkStartOver(state.getClass());
		return Objects.requireNonNull(this.startOver).call(state, transaction, UnaryOperator.identity());
	}

	/**
	 * Returns whether one transaction for events would enclose advice that must stay
	 * outside.
	 */
	boolean wouldEncloseAdvice(List<? extends Event<?>> events) {
		if (this.taking.stream().noneMatch((one) -> one.method().needsOwnTransaction())) {
			return false;
		}
		List<Call> calls = calls(events);
		return calls.size() > 1 && calls.stream().anyMatch((call) -> call.method().needsOwnTransaction());
	}

	/**
	 * Passes events on in one transaction, and returns what that returns.
	 * @param swallowed returns what to throw for a failure that advice has swallowed
	 * @param cut is called in the transaction if that has to end early, with the index of
	 * the first command that it leaves out
	 */
	boolean take(List<? extends Event<?>> events, Transaction transaction, UnaryOperator<Exception> swallowed,
			Progress progress, LongConsumer cut) {
		List<Call> calls = calls(events);
		if (calls.size() == 1) {
			return calls.get(0).method().call(calls.get(0).argument(), transaction, swallowed);
		}
		boolean moved = transaction.run(() -> {
			int made = make(calls, progress);
			if (made < calls.size()) {
				cut.accept(calls.get(made).first());
				calls.subList(made, calls.size()).clear();
			}
		});
		calls.forEach((call) -> call.method().afterCommit(call.argument()));
		return moved;
	}

	/**
	 * Each node has other batches, so a command must not see the entities of the previous
	 * one. But a callback of the transaction may still need them, so they are committed
	 * instead of detached once there is such a callback.
	 * @return number of calls that were made
	 */
	private static int make(List<Call> calls, Progress progress) {
		boolean divisible = IntStream.range(1, calls.size())
			.allMatch((i) -> calls.get(i).first() >= calls.get(i - 1).last());
		int callbacks = callbacks();
		boolean needed = false;
		for (int i = 0; i < calls.size(); i++) {
			Call call = calls.get(i);
			if (i > 0 && call.first() > calls.get(i - 1).last()) {
				needed = needed || (PersistenceContexts.holdEntitiesOrProxies() && callbacks() > callbacks);
				if (divisible && (needed || !progress.goesOn(call.first()))) {
					return i;
				}
				if (!needed) {
					PersistenceContexts.flushAndClear();
				}
			}
			if (!divisible) {
				progress.checkPatience();
			}
			progress.at(call.first());
			call.method().call(call.argument());
		}
		return calls.size();
	}

	private static int callbacks() {
		return TransactionSynchronizationManager.isSynchronizationActive()
				? TransactionSynchronizationManager.getSynchronizations().size() : 0;
	}

	/** Keeps the order of the events, and passes as many at once as possible. */
	private List<Call> calls(List<? extends Event<?>> events) {
		List<Call> calls = new ArrayList<>();
		runs(events, this::takingOf).forEach((run) -> addCalls(takingOf(run.get(0)), run, calls));
		return calls;
	}

	/**
	 * Methods for single events take turns command by command, as they do in batches of
	 * one. A method for a list only joins them if its turn is between theirs.
	 */
	private static void addCalls(List<Taking> methods, List<? extends Event<?>> events, List<Call> calls) {
		List<Boolean> many = methods.stream().map((method) -> method.parameter().many()).toList();
		int from = Math.max(many.indexOf(false), 0);
		int to = many.lastIndexOf(false) + 1;
		methods.subList(0, from).forEach((method) -> method.addCalls(events, calls));
		for (List<? extends Event<?>> command : runs(events, Event::index)) {
			methods.subList(from, to).forEach((method) -> method.addCalls(command, calls));
		}
		methods.subList(to, methods.size()).forEach((method) -> method.addCalls(events, calls));
	}

	/** Divides events wherever their key changes. */
	private static List<List<? extends Event<?>>> runs(List<? extends Event<?>> events, Function<Event<?>, ?> key) {
		List<List<? extends Event<?>>> runs = new ArrayList<>();
		int from = 0;
		for (int to = 1; to <= events.size(); to++) {
			if (to == events.size() || !key.apply(events.get(to)).equals(key.apply(events.get(from)))) {
				runs.add(events.subList(from, to));
				from = to;
			}
		}
		return runs;
	}

	private List<Taking> takingOf(Event<?> event) {
		return this.byClass.computeIfAbsent(event.value().getClass(),
				(type) -> this.taking.stream().filter((method) -> method.type().isAssignableFrom(type)).toList());
	}

	/**
	 * A method that accepts events.
	 *
	 * @param method the method
	 * @param parameter its parameter
	 */
	private record Taking(ProjectionMethod method, EventParameter parameter) {

		static Taking of(ConfigurableBeanFactory beans, Object bean, AnnotatedMethod found) {
			return EventParameter.of(found)
				.map((parameter) -> new Taking(ProjectionMethod.of(beans, bean, found), parameter))
				.orElseThrow(() -> new IllegalStateException(
						("%s needs a single parameter with the type of the events: List<Event<Booked>>,"
								+ " List<Booked>, Event<Booked> or Booked")
							.formatted(found.method())));
		}

		Class<?> type() {
			return this.parameter.type();
		}

		void addCalls(List<? extends Event<?>> events, List<Call> calls) {
			if (this.parameter.many()) {
				List<Object> all = new ArrayList<>(events.size());
				events.forEach((event) -> all.add(this.parameter.argument(event)));
				calls.add(new Call(this.method, all, events.get(0).index(), events.get(events.size() - 1).index()));
			}
			else {
				events.forEach((event) -> calls
					.add(new Call(this.method, this.parameter.argument(event), event.index(), event.index())));
			}
		}

	}

	/** A call, with the indexes of its first and last command. */
	private record Call(ProjectionMethod method, Object argument, long first, long last) {
	}

}
