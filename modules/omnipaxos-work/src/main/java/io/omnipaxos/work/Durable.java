package io.omnipaxos.work;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a method whose steps are remembered: if its node stops, another one continues
 * with the next step. The method has two parameters, an argument and its {@link Steps}:
 * <pre class="code">
 * &#64;Durable
 * Receipt fulfil(Order order, Steps steps) {
 * 	String payment = steps.run("pay", String.class, (key) -> this.bank.pay(order.price(), key));
 * 	steps.sleep("cool off", Duration.ofDays(2));
 * 	return steps.run("ship", Receipt.class, (key) -> this.warehouse.ship(order, payment, key));
 * }
 * </pre>
 * <p>
 * Start it with {@link DurableWork#start}, and don't call it. It runs again from the top
 * whenever it continues, and gets the stored results of its steps. <b>So whatever changes
 * something, or can differ the next time, belongs into a step.</b> A step that was
 * interrupted by a crash runs again, with the same key.
 * <p>
 * A method without {@code Steps} is a <em>job</em>: a workflow whose only step is the
 * whole method. Start it with {@link DurableWork#enqueue}. With Spring, it can also be an
 * {@code @EventListener}, which runs if the publisher's transaction commits, and
 * {@code @Transactional}, which changes tables exactly once.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Durable {

	/**
	 * Name under which its workflows are stored. It must not change. By default it is
	 * made of the names of the class and the method: {@code orders.fulfil} for
	 * {@code fulfil} in {@code Orders}. To rename one of them, set the previous name
	 * here.
	 */
	String name() default "";

	/**
	 * How many workflows of this method run at the same time in the whole cluster, or
	 * zero for any number. Those that wait, or are being undone, don't count. A job with
	 * this limit runs in addition to those that share {@code omnipaxos.work.concurrency}.
	 */
	int atOnce() default 0;

	/**
	 * How many workflows of this method start or continue within a second in the whole
	 * cluster, or zero for any number. One that continues after a wait or a failed
	 * attempt counts again.
	 */
	int perSecond() default 0;

	/**
	 * How many workflows of this method with the same {@link #key} are in progress at the
	 * same time in the whole cluster, or zero for any number. The others begin in the
	 * order of their starts. A workflow keeps its place while it waits, until it ends,
	 * fails or {@linkplain Steps#restart restarts}.
	 * <p>
	 * All arguments whose key is {@code null} share one key. A workflow must not call a
	 * child of the same method with the same key, because each would wait for the other.
	 * One that is cancelled before its first step does not wait for its key. A step on a
	 * node that was cut off, or one that ignores its timeout, may run beyond this and
	 * every other limit. A lower limit stops no workflow that has begun.
	 */
	int perKey() default 0;

	/**
	 * The component of the argument that is the key for {@link #perKey}, by its name in
	 * JSON: {@code "customer"}, or {@code "customer.id"} for a nested one. By default,
	 * the whole argument is the key.
	 */
	String key() default "";

	/**
	 * Exceptions after which a workflow undoes itself, as a saga does. If the method
	 * throws one of these, a subclass, or an exception that is caused by one, the
	 * workflow is {@linkplain DurableWork#cancel cancelled}: its {@link Steps#onCancel}
	 * steps run, and its status names the failure. {@link StepFailedException} stands for
	 * any step or child that has failed permanently.
	 * <p>
	 * After other exceptions, the workflow has failed, and waits for an operator.
	 */
	Class<? extends Throwable>[] undoOn() default {};

	/**
	 * How often a job runs before it has failed, and waits for an operator. Crashes and
	 * shutdowns don't count. By default, {@code omnipaxos.work.jobs.attempts} applies,
	 * and without that, the job runs until it succeeds. A method with {@link Steps} uses
	 * {@link Steps#attempts} instead.
	 * <p>
	 * After its second crash, a job waits about a minute. That pause doubles with each
	 * further crash, and a retry skips it. A node logs at most 50 retries of a method in
	 * a minute as warnings.
	 */
	int attempts() default 0;

	/**
	 * The {@linkplain Steps#timeout timeout} of each attempt of a job, such as
	 * {@code "30s"} or {@code "PT5M"}. The units are {@code ms}, {@code s}, {@code m},
	 * {@code h} and {@code d}. If {@code @Transactional} has a timeout too, the shorter
	 * one applies. By default, {@code omnipaxos.work.jobs.timeout} applies, and without
	 * that, an attempt may take any time.
	 */
	String timeout() default "";

	/**
	 * Exceptions after which a job {@linkplain Steps#failOn fails without a further
	 * attempt}. Their subclasses count too, as do exceptions that are caused by one.
	 */
	Class<? extends Throwable>[] failOn() default {};

	/**
	 * The first and the longest {@linkplain Steps#pauses pause} between the attempts of a
	 * job, such as <code>{ "10s", "1h" }</code>, or a single one that does not grow. By
	 * default, they grow from a second to a minute.
	 */
	String[] pauses() default {};

}
