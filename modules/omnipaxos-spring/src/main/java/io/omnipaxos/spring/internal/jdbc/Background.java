package io.omnipaxos.spring.internal.jdbc;

import java.util.concurrent.ExecutorService;

import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;

/** Threads that end when they are idle, so that nothing has to stop them. */
final class Background {

	/** For calls of a driver, which may block for long. */
	static final ExecutorService CALLS = Pools.elastic(DaemonThread.detached("omnipaxos-jdbc"));

	private Background() {
	}

}
