package io.omnipaxos.spring.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.omnipaxos.node.state.Event;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a method of a {@link Projection} that processes events, in their order. Its
 * parameter defines their type, and whether it gets one or many: {@code Booked} or
 * {@code Event<Booked>} for one at a time, {@code List<Booked>} or
 * {@code List<Event<Booked>>} for all that are available, unless another method has to
 * process an event between them. An {@link Event} also has its position.
 * <p>
 * The entries of a log are processed in the same way.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface OnEvents {

}
