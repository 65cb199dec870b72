package io.omnipaxos.autoconfigure.work;

import java.util.Map;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Configuration properties for running durable methods.
 *
 * @param run Whether this instance runs jobs and workflows. If not, it can still start
 * them.
 * @param concurrency How many jobs an instance runs at a time, apart from methods with
 * atOnce or perSecond. Each method may always run three jobs, or one if this is set.
 * @param atOnce Replaces atOnce of @Durable, by the name of the method. Zero is no limit.
 * @param perSecond Replaces perSecond of @Durable, by the name of the method. Zero is no
 * limit.
 * @param perKey Replaces perKey of @Durable, by the name of the method. Zero is no limit.
 * @param reuseThreads Whether a platform thread runs one job after the other. That is
 * faster, but a thread-local value that a job leaves behind reaches the next one.
 * @param awaitStarts Whether a commit waits until every instance knows the jobs and
 * workflows that it has started. Otherwise, it is faster, and they start a moment later.
 */
@ConfigurationProperties("omnipaxos.work")
record QueueProperties(@DefaultValue("true") boolean run, @DefaultValue("8") int concurrency,
		@DefaultValue Map<String, Integer> atOnce, @DefaultValue Map<String, Integer> perSecond,
		@DefaultValue Map<String, Integer> perKey, @DefaultValue("false") boolean reuseThreads,
		@DefaultValue("true") boolean awaitStarts) {
}
