package io.omnipaxos.simulation.internal.jvm;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.concurrent.Executor;

/** Operations on virtual threads for which the JDK has no public methods. */
final class VirtualThreads {

	private static final Class<?> TYPE;

	private static final Constructor<?> CONSTRUCTOR;

	private static final Field STATE;

	private static final Field ON_WAITING_LIST;

	private static final Field CONTINUATION;

	private static final int BLOCKED;

	private static final int UNBLOCKED;

	private static final int TERMINATED;

	/** Thread of the JDK that continues virtual threads after they got a monitor. */
	private static final Thread UNBLOCKER;

	static {
		// Otherwise, the JDK would keep references to threads that never run again.
		System.setProperty("jdk.trackAllThreads", "false");
		try {
			TYPE = Class.forName("java.lang.VirtualThread");
			CONSTRUCTOR = TYPE.getDeclaredConstructor(Executor.class, String.class, int.class, Runnable.class);
			CONSTRUCTOR.setAccessible(true);
			STATE = field("state");
			ON_WAITING_LIST = field("onWaitingList");
			CONTINUATION = field("runContinuation");
			BLOCKED = field("BLOCKED").getInt(null);
			UNBLOCKED = field("UNBLOCKED").getInt(null);
			TERMINATED = field("TERMINATED").getInt(null);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(
					"The virtual threads of this JDK are not as simulated worlds need them: " + Runtime.version(), ex);
		}
		UNBLOCKER = Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().equals("VirtualThread-unblocker"))
			.findAny()
			.orElseThrow();
	}

	private VirtualThreads() {
	}

	private static Field field(String name) throws NoSuchFieldException {
		Field field = TYPE.getDeclaredField(name);
		field.setAccessible(true);
		return field;
	}

	static Thread create(Executor scheduler, String name, Runnable task) {
		try {
			return (Thread) CONSTRUCTOR.newInstance(scheduler, name, 0, task);
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/** Returns the task that the JDK passes to the scheduler to run the thread. */
	static Runnable continuation(Thread thread) {
		return (Runnable) get(CONTINUATION, thread);
	}

	/** Returns the thread that such a task runs. */
	static Thread threadOf(Runnable continuation) {
		try {
			Field thread = continuation.getClass().getDeclaredFields()[0];
			thread.setAccessible(true);
			return (Thread) thread.get(continuation);
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
	}

	static boolean isBlocked(Thread thread) {
		return get(STATE, thread).equals(BLOCKED);
	}

	/** Returns whether the thread was blocked, and can continue. */
	static boolean isUnblocked(Thread thread) {
		return get(STATE, thread).equals(UNBLOCKED);
	}

	static boolean hasEnded(Thread thread) {
		return get(STATE, thread).equals(TERMINATED);
	}

	/**
	 * Returns whether the monitor for which the thread waits is free, so that the thread
	 * will be notified.
	 */
	static boolean isToBeUnblocked(Thread thread) {
		return get(ON_WAITING_LIST, thread).equals(true);
	}

	/** Returns whether the JDK has continued all threads that got a monitor. */
	static boolean isUnblockerIdle() {
		StackTraceElement[] stack = UNBLOCKER.getStackTrace();
		return Arrays.stream(stack).limit(1).anyMatch((top) -> top.getMethodName().startsWith("takeVirtualThreadList"));
	}

	private static Object get(Field field, Thread thread) {
		try {
			return field.get(thread);
		}
		catch (IllegalAccessException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
