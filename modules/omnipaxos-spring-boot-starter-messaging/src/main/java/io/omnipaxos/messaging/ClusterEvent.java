package io.omnipaxos.messaging;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.ApplicationEventPublisher;

/**
 * Marks a record in the application's packages as an event for all instances. If it is
 * passed to {@link ApplicationEventPublisher#publishEvent(Object)}, it is also published
 * at the other instances: at most once per process, and in the order of its sender.
 * Within a transaction, it is sent after the commit, and later events of the thread wait
 * for it, also those of other transactions.
 * <p>
 * Its listeners run at every instance, so they must not send mails or change shared data.
 * At the other instances, they run on one thread, and later events wait for them.
 * <p>
 * The record is sent as JSON, and identified by the name of its class. An instance that
 * can't read it drops it.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ClusterEvent {

}
