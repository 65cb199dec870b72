package io.omnipaxos.autoconfigure.discovery;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.support.internal.threads.DaemonThread;

import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Lets the node get a vote once the application accepts traffic: until then, a bean or a
 * runner may fail, or the platform may kill a start that takes too long. It does so again
 * when a stopped context is started.
 */
final class VoteAfterStart implements SmartLifecycle, ApplicationListener<ApplicationEvent> {

	/** A runner that never returns must not leave the cluster without voters. */
	static final Duration LONGEST_RUNNERS = Duration.ofMinutes(1);

	private final OmniPaxosNode node;

	private final ApplicationContext application;

	private final Duration longestRunners;

	private boolean started;

	private boolean running;

	VoteAfterStart(OmniPaxosNode node, ApplicationContext application, Duration longestRunners) {
		this.node = node;
		this.application = application;
		this.longestRunners = longestRunners;
	}

	/** Also receives the events of child contexts. */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void onApplicationEvent(ApplicationEvent event) {
		if (event instanceof ContextRefreshedEvent && event.getSource() == this.application) {
			DaemonThread.after(this.longestRunners.toMillis(), TimeUnit.MILLISECONDS).execute(this::hasStarted);
		}
		else if (event instanceof AvailabilityChangeEvent<?> change
				&& change.getState() == ReadinessState.ACCEPTING_TRAFFIC) {
			hasStarted();
		}
	}

	private synchronized void hasStarted() {
		// Otherwise, it might cancel a hand-over.
		if (this.running && !this.started) {
			this.node.acceptVote();
		}
		this.started = true;
	}

	@Override
	public synchronized void start() {
		this.running = true;
		if (this.started) {
			this.node.acceptVote();
		}
	}

	@Override
	public synchronized void stop() {
		this.running = false;
	}

	@Override
	public synchronized boolean isRunning() {
		return this.running;
	}

}
