package io.omnipaxos.storage.internal.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

/**
 * Provides real connections, and makes one of them fail at a given statement or commit.
 */
final class FaultyDataSource {

	private final DataSource real;

	private final List<Throwable> failures = new CopyOnWriteArrayList<>();

	private final Map<String, Queue<Consumer<Connection>>> hooks = new HashMap<>();

	private Fault fault = Fault.REFUSED;

	private int countdown = -1;

	private int countdownAfterwards = -1;

	private boolean rollbackFails;

	FaultyDataSource(DataSource real) {
		this.real = real;
	}

	/** Makes the n-th statement from now on fail. */
	void failAt(int n, Fault fault) {
		this.fault = fault;
		this.countdown = n;
		this.countdownAfterwards = -1;
		this.rollbackFails = false;
	}

	/** Makes another statement fail, the n-th after the first failure. */
	void failAgainAt(int n) {
		this.countdownAfterwards = n;
	}

	/**
	 * Runs an action before the n-th call of an execute method from now on.
	 * @param action what to do, told the real connection
	 */
	void before(String method, int n, Consumer<Connection> action) {
		Queue<Consumer<Connection>> calls = this.hooks.computeIfAbsent(method, (name) -> new ArrayDeque<>());
		IntStream.range(1, n).forEach((call) -> calls.add((connection) -> {
		}));
		calls.add(action);
	}

	/** Returns whether all faults have happened, and removes the others. */
	boolean hasFailed() {
		boolean failed = this.countdown == 0;
		this.countdown = -1;
		this.countdownAfterwards = -1;
		return failed;
	}

	/** Returns what the driver has thrown. */
	List<Throwable> failures() {
		return this.failures;
	}

	DataSource dataSource() {
		return proxy(DataSource.class, (proxy, method, args) -> {
			Object result = call(this.real, method, args);
			return (result instanceof Connection connection) ? faulty(connection) : result;
		});
	}

	private Connection faulty(Connection connection) {
		return proxy(Connection.class, (proxy, method, args) -> {
			if (method.getName().equals("rollback") && this.rollbackFails) {
				this.rollbackFails = false;
				throw new NoClassDefFoundError("Rollback");
			}
			Object result = method.getName().equals("commit") ? execute(connection, connection, method, args)
					: call(connection, method, args);
			if (result instanceof PreparedStatement statement) {
				return faulty(connection, PreparedStatement.class, statement);
			}
			return (result instanceof Statement statement) ? faulty(connection, Statement.class, statement) : result;
		});
	}

	private <S extends Statement> S faulty(Connection connection, Class<S> type, S statement) {
		return proxy(type, (proxy, method, args) -> method.getName().startsWith("execute")
				? execute(connection, statement, method, args) : call(statement, method, args));
	}

	private Object execute(Connection connection, Object target, Method method, Object[] args) throws Throwable {
		Consumer<Connection> hook = this.hooks.getOrDefault(method.getName(), new ArrayDeque<>()).poll();
		if (hook != null) {
			hook.accept(connection);
		}
		boolean fails = this.countdown > 0 && --this.countdown == 0;
		if (!fails) {
			return call(target, method, args);
		}
		if (this.countdownAfterwards > 0) {
			this.countdown = this.countdownAfterwards;
			this.countdownAfterwards = -1;
		}
		if (this.fault == Fault.ERROR || this.fault == Fault.ERROR_AFTER_ERROR) {
			this.rollbackFails = this.fault == Fault.ERROR_AFTER_ERROR;
			throw new NoClassDefFoundError("Statement");
		}
		if (this.fault == Fault.REFUSED) {
			throw new SQLException("No space left on device", "53100");
		}
		if (this.fault == Fault.DEADLOCK) {
			connection.rollback();
			throw new SQLException("Deadlock detected", "40P01");
		}
		if (this.fault == Fault.ANSWER_LOST) {
			call(target, method, args);
		}
		connection.close();
		throw new SQLException("Connection reset", "08006");
	}

	private Object call(Object target, Method method, Object[] args) throws Throwable {
		try {
			return method.invoke(target, args);
		}
		catch (InvocationTargetException ex) {
			this.failures.add(ex.getCause());
			throw ex.getCause();
		}
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

	/** Kinds of faults. */
	enum Fault {

		/** The database returns an error, and works otherwise. */
		REFUSED,

		/** The JVM is out of memory, or a class is missing. */
		ERROR,

		/** The same, and again in the following rollback. */
		ERROR_AFTER_ERROR,

		/** The database rolls back because of a deadlock. */
		DEADLOCK,

		/** The connection is lost before the statement arrives. */
		STATEMENT_LOST,

		/** The connection is lost before the answer arrives. */
		ANSWER_LOST

	}

}
