package io.omnipaxos.node.state;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the name of a type of {@link Command} in the log. It must not change. By default,
 * it is the simple name of the class, starting in lower case: {@code reserve} for
 * {@code Reserve}. So a class can be moved to another package. To rename it, set its
 * previous name here.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface CommandName {

	/** Returns the name. */
	String value();

}
