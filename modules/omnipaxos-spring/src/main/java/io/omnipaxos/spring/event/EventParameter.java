package io.omnipaxos.spring.event;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;

import io.omnipaxos.node.state.Event;
import io.omnipaxos.spring.internal.AnnotatedMethod;

import org.springframework.core.ResolvableType;

/**
 * The single parameter of a method that accepts events.
 *
 * @param type class of the events
 * @param many whether it is a list of them
 * @param placed whether it includes their positions
 */
record EventParameter(Class<?> type, boolean many, boolean placed) {

	/** Returns nothing if the type of the events is not known. */
	static Optional<EventParameter> of(AnnotatedMethod found) {
		Method method = found.method();
		if (method.getParameterCount() != 1) {
			return Optional.empty();
		}
		ResolvableType type = ResolvableType.forMethodParameter(method, 0, found.type());
		boolean many = type.resolve() == List.class;
		type = many ? type.getGeneric(0) : type;
		boolean placed = type.resolve() == Event.class;
		type = placed ? type.getGeneric(0) : type;
		return Optional.<Class<?>>ofNullable(type.resolve()).map((event) -> new EventParameter(event, many, placed));
	}

	/** Returns an event in the form that the method expects. */
	Object argument(Event<?> event) {
		return this.placed ? event : event.value();
	}

}
