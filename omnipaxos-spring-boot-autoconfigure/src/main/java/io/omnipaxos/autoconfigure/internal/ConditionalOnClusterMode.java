package io.omnipaxos.autoconfigure.internal;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.springframework.context.annotation.Conditional;

/**
 * {@link Conditional @Conditional} that matches when the application has one of the given
 * {@linkplain ClusterMode modes}. It does not check whether the application is a node.
 */
@Target({ ElementType.TYPE, ElementType.METHOD })
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Conditional(OnClusterModeCondition.class)
public @interface ConditionalOnClusterMode {

	/** Returns the modes that match. */
	ClusterMode[] value();

}
