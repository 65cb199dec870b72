package io.omnipaxos.benchmarks.database;

import io.github.bucket4j.distributed.proxy.ProxyManager;
import net.javacrumbs.shedlock.core.LockProvider;

import org.springframework.session.SessionRepository;

/**
 * What one instance of an application has of the compared libraries.
 *
 * @param workflow runs a workflow of {@link #STEPS} empty steps, and waits for its end
 * @param locks its locks
 * @param sessions its sessions
 * @param buckets its rate limits
 * @param stop stops the instance
 */
record Instance(Runnable workflow, LockProvider locks, SessionRepository<?> sessions, ProxyManager<String> buckets,
		Runnable stop) {

	static final int STEPS = 3;

}
