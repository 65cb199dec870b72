package io.omnipaxos.spring.event;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks the method of a {@link Projection} that fills its tables from a copy: when the
 * projection is new, so far behind that it has missed events, or has a position that the
 * log lacks, as after a restore. The method must delete the old rows first.
 * <p>
 * Its parameter is a copy of the state, and the next events follow it. For a log, it is a
 * snapshot of its entries, so the log needs a snapshotter. A projection without a
 * position gets the entries instead if the log still has them all, and this method is not
 * called.
 * <p>
 * A projection of a log that names its {@link Projection#tables() tables} may have such a
 * method without a parameter, instead or as well. That method deletes the rows, and all
 * entries follow. It is also called for a new projection whose tables are empty. Without
 * it, a rebuild from all entries begins with the snapshot of no entries.
 * <p>
 * Where {@code TRUNCATE} commits, as in H2, MariaDB, MySQL and Oracle, starting over
 * needs a second connection.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface StartOver {

}
