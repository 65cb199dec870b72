package io.omnipaxos.spring.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a method that calls another service for each event of a
 * {@linkplain io.omnipaxos.node.state.Replicated replicated state}, for example to pay or
 * to send a mail. It may return a command that tells the state the result of the call:
 * <pre class="code">
 * &#64;Effect(name = "payment")
 * Paid pay(Event&lt;Booked&gt; event) {
 * 	return new Paid(event.value().seat(), this.bank.pay(event.key(), event.value().price()));
 * }
 * </pre>
 * <p>
 * One node at a time calls the method. If that node stops, another one takes over. <b>The
 * method may be called again for the same event</b>, if a node stops between the call of
 * another service and its answer. Pass the key of the event to that service as the
 * idempotency key. The command is applied only once in any case.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface Effect {

	/**
	 * Name under which the progress is stored. It must not change: under another name,
	 * this is a new effect, which begins with the events that are published from then on.
	 * Also used in health, metrics and log lines. At most 100 characters.
	 */
	String name();

	/**
	 * How many events the method may process concurrently, each on its own thread. If
	 * more than one, their order is not defined, and an event for which the method throws
	 * does not block others.
	 */
	int atOnce() default 1;

	/**
	 * How often the method is called for an event while it throws an exception, with
	 * pauses that grow from a second to a minute. Zero means no limit.
	 */
	int attempts() default 0;

	/**
	 * Whether an event is skipped after its last attempt, which the application's log
	 * mentions. Otherwise, the effect stops there until it is resumed.
	 */
	boolean skip() default false;

}
