package io.omnipaxos.autoconfigure.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Ends the process of a node that can't continue. Every platform restarts a process that
 * has exited, but not every one asks for its liveness.
 */
public final class ProcessExit {

	public static final String PROPERTY = "omnipaxos.shutdown.exit-on-failure";

	/** {@code EX_TEMPFAIL}, by which a script can tell this exit from a refused start. */
	public static final int TEMPORARY_FAILURE = 75;

	private static final Logger logger = LoggerFactory.getLogger(ProcessExit.class);

	/** No platform kills this process if its shutdown hangs, as none has asked for it. */
	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private ProcessExit() {
	}

	/**
	 * Reads the setting. Call it at the start, so that AOT processing does not fix it.
	 */
	public static boolean isWanted(Environment environment) {
		return Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(false);
	}

	/**
	 * Begins the shutdown on another thread, because that may wait for the caller.
	 * @param reason continues "because"
	 */
	public static void begin(String reason, int status) {
		logger.error("This instance exits to be restarted, because {} and '{}' is set", reason, PROPERTY);
		CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS, Runnable::run)
			.execute(() -> Runtime.getRuntime().halt(status));
		Thread exit = new Thread(() -> System.exit(status), "omnipaxos-exit");
		// Otherwise, the JVM could end with status 0 once the web server has stopped.
		exit.setDaemon(false);
		exit.start();
	}

}
