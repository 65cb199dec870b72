package io.omnipaxos.spring.event;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.internal.AnnotatedMethod;
import org.jspecify.annotations.Nullable;

/** The methods of a projection. For one thread. */
final class EventMethods {

	private final Object bean;

	private final List<Taking> taking;

	private final @Nullable Method startOver;

	/** Returns the methods that accept events of a class. */
	private final Map<Class<?>, List<Taking>> byClass = new HashMap<>();

	/**
	 * Reads the methods of a bean.
	 * @param found its name, and its class without proxies
	 * @param check is called for each of its methods
	 * @throws IllegalStateException if its methods can't be called
	 */
	EventMethods(Map.Entry<String, Class<?>> found, Object bean, Consumer<AnnotatedMethod> check) {
		this.bean = bean;
		this.taking = methods(found, OnEvents.class).stream().map((method) -> Taking.of(method, bean)).toList();
		if (this.taking.isEmpty()) {
			throw new IllegalStateException(
					"%s is a projection without a method that has @OnEvents".formatted(found.getValue().getName()));
		}
		List<AnnotatedMethod> anew = methods(found, StartOver.class);
		if (anew.size() > 1 || anew.stream().anyMatch((one) -> one.method().getParameterCount() != 1)) {
			throw new IllegalStateException("%s needs a single method with @StartOver, with one parameter"
				.formatted(found.getValue().getName()));
		}
		Stream.of(methods(found, OnEvents.class), anew).flatMap(List::stream).forEach(check);
		this.startOver = anew.isEmpty() ? null : anew.get(0).callableOn(bean);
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
		return this.startOver != null;
	}

	/**
	 * Checks whether the projection can start over with an object of a class.
	 * @throws IllegalStateException if not
	 */
	void checkStartOver(Class<?> state) {
		if (this.startOver != null && !this.startOver.getParameterTypes()[0].isAssignableFrom(state)) {
			throw new IllegalStateException(
					"%s must accept a %s, with which it is called".formatted(this.startOver, state.getName()));
		}
	}

	void startOver(Object state) {
		if (this.startOver != null) {
			checkStartOver(state.getClass());
			AnnotatedMethod.call(this.startOver, this.bean, state);
		}
	}

	/** Passes events on in their order, as many at once as possible. */
	void take(List<? extends Event<?>> events) {
		int from = 0;
		while (from < events.size()) {
			List<Taking> concerned = takingOf(events.get(from));
			int to = from + 1;
			while (to < events.size() && takingOf(events.get(to)).equals(concerned)) {
				to++;
			}
			List<? extends Event<?>> together = events.subList(from, to);
			concerned.forEach((method) -> method.call(this.bean, together));
			from = to;
		}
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
	private record Taking(Method method, EventParameter parameter) {

		static Taking of(AnnotatedMethod found, Object bean) {
			return EventParameter.of(found)
				.map((parameter) -> new Taking(found.callableOn(bean), parameter))
				.orElseThrow(() -> new IllegalStateException(
						("%s needs a single parameter with the type of the events: List<Event<Booked>>,"
								+ " List<Booked>, Event<Booked> or Booked")
							.formatted(found.method())));
		}

		Class<?> type() {
			return this.parameter.type();
		}

		void call(Object bean, List<? extends Event<?>> events) {
			List<Object> arguments = new ArrayList<>(events.size());
			events.forEach((event) -> arguments.add(this.parameter.argument(event)));
			if (this.parameter.many()) {
				AnnotatedMethod.call(this.method, bean, arguments);
			}
			else {
				arguments.forEach((argument) -> AnnotatedMethod.call(this.method, bean, argument));
			}
		}

	}

}
