package io.omnipaxos.node.state.internal;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A command for which no other instance waits. On a database, the others are not woken
 * for it, which saves each of them a query. They find it with their next read or poll.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
public @interface Unannounced {

}
