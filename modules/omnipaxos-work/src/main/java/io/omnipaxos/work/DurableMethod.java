package io.omnipaxos.work;

import java.io.Serializable;

/**
 * A reference to a method with {@link Durable @Durable}, such as {@code Orders::fulfil}.
 * It only names the method, and is not called.
 *
 * @param <B> class of the bean that has the method
 * @param <A> type of its argument
 * @since 0.1.0
 */
@FunctionalInterface
public interface DurableMethod<B, A> extends Serializable {

	/** Has the parameters of the method. */
	void call(B bean, A argument, Steps steps) throws Exception;

}
