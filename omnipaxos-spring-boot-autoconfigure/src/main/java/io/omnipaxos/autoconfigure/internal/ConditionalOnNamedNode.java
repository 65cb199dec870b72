package io.omnipaxos.autoconfigure.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * {@link Conditional @Conditional} that matches when the application is a node: it says
 * which, with {@code omnipaxos.server.pid} or {@code omnipaxos.config-file}, or how it
 * finds the others, with {@code omnipaxos.cluster.discovery}, or one of its beans
 * requires a node.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Conditional(OnNamedNodeCondition.class)
public @interface ConditionalOnNamedNode {

}
