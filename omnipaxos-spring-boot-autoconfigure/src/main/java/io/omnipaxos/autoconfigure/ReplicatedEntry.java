package io.omnipaxos.autoconfigure;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.Snapshotter;

/**
 * Marks a type whose instances are the entries of a replicated log. It is found in the
 * application's packages, like entities. A {@link ReplicatedLog} bean is defined for it,
 * which can be injected by its generic type. The bean is named after the log, such as
 * {@code keyValueLog} for {@code keyValue}, unless another bean has this name.
 * <p>
 * Entries and snapshots are stored and sent as JSON, with a {@code JsonMapper} bean named
 * {@code omniPaxosJsonMapper} if there is one, otherwise with the defaults of
 * {@link io.omnipaxos.node.JacksonEntryCodec}. The {@code JsonMapper} of the application
 * and {@code spring.jackson} are not used: entries must stay readable for as long as the
 * log exists.
 * <p>
 * A bean of type {@link io.omnipaxos.node.EntryType} for the same class replaces all
 * settings of this annotation. Can be used as a meta-annotation.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface ReplicatedEntry {

	/**
	 * Name of the log. It must be the same on every node and must not change, because the
	 * data is stored under it. By default, the simple name of the type, starting in lower
	 * case: {@code keyValue} for {@code KeyValue}.
	 */
	String name() default "";

	/**
	 * Class that combines entries into snapshots. Uses the bean of this class if there is
	 * one, and otherwise a new instance. By default, there are no snapshots.
	 */
	@SuppressWarnings("rawtypes")
	Class<? extends Snapshotter> snapshotter() default Snapshotter.class;

	/**
	 * Least number of its last entries that the log keeps. Older ones become a snapshot,
	 * or <b>are deleted if there is no snapshotter.</b> The property
	 * {@code omnipaxos.retain.NAME} overrides it. Zero means no retention.
	 * @see io.omnipaxos.node.OmniPaxosNode.Builder#retain
	 */
	long retain() default 0;

}
