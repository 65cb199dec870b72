package io.omnipaxos.autoconfigure.jdbc;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.omnipaxos.node.NodeListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/**
 * Ends the process when a log has stopped, if the settings ask for that. Every platform
 * restarts a process that has exited, but not every one asks for its liveness.
 */
final class ExitOnFailure implements NodeListener {

	private static final String PROPERTY = "omnipaxos.shutdown.exit-on-failure";

	private static final Logger logger = LoggerFactory.getLogger(ExitOnFailure.class);

	private static final int STATUS = 1;

	/** No platform kills this process if its shutdown hangs, as none has asked for it. */
	private static final Duration PATIENCE = Duration.ofSeconds(60);

	private final AtomicBoolean armed;

	/** Reads the setting at the start, so that AOT processing does not fix it. */
	ExitOnFailure(Environment environment) {
		this.armed = new AtomicBoolean(Binder.get(environment).bind(PROPERTY, Boolean.class).orElse(false));
	}

	@Override
	public void replicaFailed(String log, Throwable cause) {
		if (this.armed.getAndSet(false)) {
			logger.error("This instance exits to be restarted, because its log {} has stopped and '{}' is set", log,
					PROPERTY);
			CompletableFuture.delayedExecutor(PATIENCE.toSeconds(), TimeUnit.SECONDS, Runnable::run)
				.execute(() -> Runtime.getRuntime().halt(STATUS));
			// The shutdown waits for the thread of the log, which calls this method.
			new Thread(() -> System.exit(STATUS), "omnipaxos-exit").start();
		}
	}

}
