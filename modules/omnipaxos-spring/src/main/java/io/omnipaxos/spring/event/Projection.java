package io.omnipaxos.spring.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.stereotype.Component;

/**
 * Marks a bean that keeps tables of the application's own up to date with the events of a
 * {@linkplain io.omnipaxos.node.state.Replicated replicated state}, or with the entries
 * of a log: <pre class="code">
 * &#64;Projection(name = "audit")
 * class Audit {
 *
 * 	&#64;OnEvents
 * 	void on(List&lt;Event&lt;Booked&gt;&gt; events) {
 * 		...
 * 	}
 *
 * }
 * </pre>
 * <p>
 * Its methods are called in a transaction, which also saves the projection's position in
 * the table {@code omnipaxos_projection}. So each event changes the tables once, even if
 * a node crashes. Nodes that share a database share the position.
 * <p>
 * With advice that runs before the transaction, each call has its own transaction, which
 * is slower than a batch. Exception translation, validation and {@code @CacheEvict} keep
 * the batches. The calls for one command always share a transaction, so their advice runs
 * inside it. A new type of event arrives once all nodes are upgraded.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Component
public @interface Projection {

	/**
	 * Name under which the position is stored. It must not change: under another name,
	 * this is a new projection. Also used in health, metrics and log lines. At most 100
	 * characters.
	 */
	String name();

	/**
	 * Name of the transaction manager for the database with its tables, if that is not
	 * the primary one.
	 */
	String transactionManager() default "";

	/**
	 * How often the methods are called for an event while they throw an exception, with
	 * pauses that grow from a second to a minute. Zero means no limit. While the database
	 * or the cluster is unavailable, attempts do not count.
	 */
	int attempts() default 0;

	/**
	 * Whether an event is skipped after its last attempt, with all others of the same
	 * command. It is recorded in the table {@code omnipaxos_skipped_event}. Otherwise,
	 * the projection stops there until it is resumed.
	 */
	boolean skip() default false;

	/**
	 * The tables that only this projection writes, as SQL names them. Each node needs its
	 * own database for them: H2, PostgreSQL, MySQL or MariaDB.
	 * <p>
	 * The nodes compare these tables at the same index. A node that differs from a
	 * majority is not ready, and fails {@link Projections#catchUp}, until it has built
	 * them again with {@link StartOver}. After a start, readiness waits for them. Naming
	 * existing tables deletes no row.
	 */
	String[] tables() default {};

	/**
	 * Version of the rows in the {@link #tables()}. A node that starts with another
	 * version than its tables have builds them again, and is not ready until it has. If
	 * it lacks entries for that, the rows stay, and the node does not become ready.
	 */
	int version() default 1;

}
