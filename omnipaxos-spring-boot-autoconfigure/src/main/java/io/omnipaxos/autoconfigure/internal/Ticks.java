package io.omnipaxos.autoconfigure.internal;

import java.util.concurrent.ScheduledExecutorService;

/**
 * The scheduler of the node and its periodic checks. The bean {@value #BEAN} can't be
 * injected by its type, so the library's beans get it from here.
 */
public record Ticks(ScheduledExecutorService scheduler) {

	public static final String BEAN = "omniPaxosScheduler";

}
