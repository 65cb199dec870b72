package io.omnipaxos.autoconfigure.event;

import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.function.Consumer;

import io.omnipaxos.core.Notice;
import io.omnipaxos.node.NodeListener;
import io.omnipaxos.node.state.Divergence;
import io.omnipaxos.support.internal.text.LogLines;
import io.omnipaxos.support.internal.threads.DaemonThread;
import io.omnipaxos.support.internal.threads.Pools;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;

/**
 * Publishes events of the logs as application events, in order and on a separate thread,
 * so that a listener may wait for the log that the event is about. If listeners can't
 * keep up, events are dropped, which is logged.
 */
final class NodeEventPublisher implements NodeListener, Consumer<Divergence>, DisposableBean {

	private static final Logger logger = LoggerFactory.getLogger(NodeEventPublisher.class);

	private static final int MAX_WAITING = 1_000;

	private final ApplicationEventPublisher publisher;

	private final ThreadPoolExecutor executor;

	NodeEventPublisher(ApplicationEventPublisher publisher) {
		this(publisher, DaemonThread.named("omnipaxos-events"));
	}

	NodeEventPublisher(ApplicationEventPublisher publisher, ThreadFactory threads) {
		this.publisher = publisher;
		this.executor = Pools.limited(1, MAX_WAITING, threads, () -> {
		});
	}

	@Override
	public void leaderChanged(String log, Notice.LeaderChanged change) {
		publish(new LeaderChangedEvent(log, change.leader(), change.ballot()));
	}

	@Override
	public void configurationStopped(String log, Notice.Stopped stopped) {
		publish(new ConfigurationStoppedEvent(log, stopped.index(), stopped.stopSign().next(),
				stopped.stopSign().metadata()));
	}

	@Override
	public void membersChanged(String log, Notice.MembersChanged change) {
		publish(new MembersChangedEvent(log, change.index(), change.membership().configuration(), change.member()));
	}

	@Override
	public void catchUpImpossible(String log, Notice.CatchUpImpossible lack) {
		publish(new CatchUpImpossibleEvent(log, lack.from(), lack.availableFrom()));
	}

	@Override
	public void replicaFailed(String log, Throwable cause) {
		publish(new ReplicaFailedEvent(log, cause));
	}

	@Override
	public void accept(Divergence divergence) {
		publish(new StateDivergedEvent(divergence));
	}

	private void publish(Object event) {
		try {
			this.executor.execute(() -> deliver(event));
		}
		catch (RejectedExecutionException ex) {
			logger.warn("{} is not published: {}", event,
					this.executor.isShutdown() ? "the application stops" : "the listeners are too slow");
		}
		// The JVM throws this if the system's limit of threads is reached.
		catch (OutOfMemoryError ex) {
			logger.warn("{} is not published: {}", event, ex.getMessage());
		}
	}

	private void deliver(Object event) {
		try {
			this.publisher.publishEvent(event);
		}
		catch (RuntimeException ex) {
			logger.error("A listener of {} has failed", event, LogLines.escape(ex));
		}
	}

	@Override
	public void destroy() {
		this.executor.shutdown();
	}

}
