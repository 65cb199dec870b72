package io.omnipaxos.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Runs a method of a bean on one node of the cluster only: the one that has the method's
 * role, which is a lock. Calls on other nodes do nothing. While no node is known to have
 * the role, for example at the start or after its holder has crashed, calls wait for up
 * to 25 seconds. In the mode {@code database}, a crash is only noticed when the lease
 * ends, and calls before that do nothing.
 * <p>
 * It is for {@code @Scheduled} methods, and for any others that are called through the
 * bean's proxy, as with {@code @Transactional}. The method returns nothing, or an
 * {@link java.util.Optional}, which is empty where it did not run. It may have an
 * argument of type {@link io.omnipaxos.node.lock.ClusterLock}, for its fencing token and
 * to see whether it is lost: the method gets that of the role. Callers give {@code null},
 * and {@code @Scheduled} needs nothing.
 * <p>
 * A method that is running when the role is lost continues, concurrently with that of the
 * next node, unless it is {@link #interrupt() interrupted} and responds to that. When the
 * application stops, the role is kept until the method has returned, or until its lease
 * has ended if the node stops before that. A node whose replicated state is not
 * available, for example because it waits for an upgrade, leaves its roles to others.
 * <p>
 * While a method that has lost its role is still running, other nodes get that role
 * first.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnLeader {

	/**
	 * Role that the node has to have. Methods of the same role run on the same node. They
	 * must be in one application context: a child with a role of its parent does not
	 * start, and of two siblings, only one runs its methods.
	 */
	String value() default "leader";

	/**
	 * Whether to interrupt the method when the role is lost. An interrupt closes files
	 * that the thread uses. That includes an embedded H2 database, unless it has the logs
	 * or a projection.
	 */
	boolean interrupt() default false;

}
