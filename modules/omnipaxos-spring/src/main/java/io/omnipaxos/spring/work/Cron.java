package io.omnipaxos.spring.work;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.omnipaxos.work.Durable;

/**
 * Starts a {@link Durable @Durable} method at each turn of a schedule, once in the whole
 * cluster: <pre class="code">
 * &#64;Durable
 * &#64;Cron("0 0 3 * * *")
 * void close(Instant turn, Steps steps) {
 * 	steps.run("close", (key) -> this.books.close(turn));
 * }
 * </pre>
 * <p>
 * The argument is the time of the turn, also if that starts late. The id of the workflow
 * is the name of the method, an {@code @}, and that time. All attributes may have
 * placeholders.
 * <p>
 * A schedule begins with the first instance that has it, and ends with the last. If it is
 * turned on again, the pause counts as an outage. A changed expression or zone is a new
 * schedule, which makes up no earlier turns. That also holds if it is changed back.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Cron {

	/**
	 * An expression as for {@code @Scheduled}, which begins with the seconds, or
	 * {@code "-"} for no turns.
	 */
	String value();

	/**
	 * Time zone of the expression. That of the machine is not used, as it may differ
	 * between instances.
	 */
	String zone() default "UTC";

	/**
	 * How late a turn may start after an outage, such as {@code "30d"} or
	 * {@code "PT10M"}, and at least five seconds. Older turns are skipped with a warning.
	 */
	String catchUp() default "1h";

}
