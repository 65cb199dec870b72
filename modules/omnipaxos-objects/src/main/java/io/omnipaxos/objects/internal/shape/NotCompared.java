package io.omnipaxos.objects.internal.shape;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a field that is stored, but is no part of digests. A node lacks its value if it
 * has read a snapshot of an older release, so no other field and no result of a command
 * may depend on it.
 */
@Target(ElementType.FIELD)
@Retention(RetentionPolicy.RUNTIME)
public @interface NotCompared {

}
