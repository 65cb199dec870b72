/**
 * Workflows of several steps that are finished although nodes crash: begin with
 * {@link io.omnipaxos.work.Durable} and {@link io.omnipaxos.work.DurableWork}.
 * <p>
 * All works are in one replicated state, {@code WorkTable}, which also decides which node
 * runs which of them. Each node holds a cluster lock while it does. Once another node
 * gets that lock, the works of the first one are given to others, or earlier if its
 * process has certainly ended. Whatever a run reports names its turn, and is ignored if
 * the work has got another one since.
 * <p>
 * The packages below {@code internal} call a workflow a work. {@code docs/inside/jobs.md}
 * has their order.
 */
@NullMarked
package io.omnipaxos.work;

import org.jspecify.annotations.NullMarked;
