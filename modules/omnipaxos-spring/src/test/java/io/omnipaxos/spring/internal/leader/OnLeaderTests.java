package io.omnipaxos.spring.internal.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.stream.IntStream;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LeadershipGrantedEvent;
import io.omnipaxos.spring.LeadershipRevokedEvent;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.event.Effect;
import io.omnipaxos.spring.internal.integration.ClusterLockRegistry;
import io.omnipaxos.spring.internal.integration.LeaderEvents;
import io.omnipaxos.spring.internal.integration.PackageJob;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.integration.context.IntegrationContextUtils;
import org.springframework.integration.endpoint.AbstractEndpoint;
import org.springframework.integration.leader.event.AbstractLeaderEvent;
import org.springframework.integration.support.SmartLifecycleRoleController;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** Beans of two nodes with methods that run on one node only. */
class OnLeaderTests {

	/** A busy machine may pause for seconds. */
	private static final Duration LEASE = Duration.ofSeconds(5);

	private final LocalCluster cluster = new LocalCluster(ClusterLocks.log());

	private final List<ClusterLocks> locks = IntStream.range(0, 3)
		.mapToObj((node) -> ClusterLocks.on(this.cluster.node(node), LEASE))
		.toList();

	private final List<AnnotationConfigApplicationContext> applications = new ArrayList<>();

	@BeforeEach
	void start() {
		this.cluster.start();
	}

	@AfterEach
	void stop() {
		this.applications.forEach(AnnotationConfigApplicationContext::close);
		this.cluster.close();
	}

	private AnnotationConfigApplicationContext start(int node, Class<?>... beans) {
		return start(new AnnotationConfigApplicationContext(), node, beans);
	}

	private AnnotationConfigApplicationContext start(AnnotationConfigApplicationContext application, int node,
			Class<?>... beans) {
		application.registerBean(ClusterLocks.class, () -> this.locks.get(node));
		application.register(beans);
		application.register(OnLeaderConfiguration.class);
		this.applications.add(application);
		application.refresh();
		return application;
	}

	@Test
	void oneNodeRunsTheMethodAndTheNextTakesOverWhenItStops() {
		Work first = start(0, Work.class).getBean(Work.class);
		await().until(() -> first.answer("a", null).isPresent());
		Work second = start(1, Work.class).getBean(Work.class);
		long token = first.answer("b", null).orElseThrow();
		assertThat(second.answer("c", null)).isEmpty();

		this.applications.get(0).close();
		await().until(() -> second.answer("d", null).isPresent());
		assertThat(first.answer("e", null)).isEmpty();
		assertThat(second.answer("f", null).orElseThrow()).isGreaterThan(token);
		assertThat(first.seen()).startsWith("a").endsWith("b");
		assertThat(second.seen()).startsWith("d").endsWith("f");
	}

	/** A daily job must not be lost because no node has its role yet. */
	@Test
	void aCallWaitsUntilTheRoleIsKnown() {
		assertThat(start(0, Work.class).getBean(Work.class).answer("at the start", null)).isPresent();
	}

	/** Like Quartz, whose jobs may be due at the same time. */
	@Test
	void whatIsStartedWithTheApplicationMayCallTheMethod() {
		assertThat(start(0, Starter.class, Work.class).getBean(Starter.class).answer).isPresent();
	}

	/** Until its lease ends, the dead node has the role, and does nothing. */
	@Test
	@Tag("full")
	void aCallAfterTheDeathOfTheNodeWithTheRoleRunsOnTheNext() {
		assertThat(start(0, Work.class).getBean(Work.class).answer("a", null)).isPresent();
		Work second = start(1, Work.class).getBean(Work.class);
		assertThat(second.answer("b", null)).isEmpty();
		this.cluster.isolate(0);

		assertThat(second.answer("c", null)).isPresent();
	}

	/** Spring would wait for the listener, and the listener for Spring. */
	@Test
	void aListenerOfTheRoleMayCloseTheApplication() {
		AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
		// It may be closed before a bean can be looked up.
		Closing closing = new Closing(application);
		application.registerBean(Closing.class, () -> closing);
		start(application, 0, Work.class);
		assertThat(closing.closed).succeedsWithin(Patience.LIMIT);
	}

	@Test
	void scheduledMethodsMayTakeTheLock() {
		Jobs first = start(0, Jobs.class).getBean(Jobs.class);
		await().until(() -> first.tokens().size() > 2 && first.plain().size() > 2);
		Jobs second = start(1, Jobs.class).getBean(Jobs.class);
		assertThat(first.tokens()).containsOnly(first.tokens().get(0));

		this.applications.get(0).close();
		await().until(() -> second.tokens().size() > 2);
		assertThat(second.tokens().get(0)).isGreaterThan(first.tokens().get(0));
	}

	/**
	 * Leaders of Spring Integration also have this role, unless they are given another.
	 */
	@Test
	void aLockOfTheSameNameIsAnother() throws InterruptedException {
		Lock other = new ClusterLockRegistry(this.locks.get(2)).obtain("work");
		assertThat(other.tryLock(20, TimeUnit.SECONDS)).isTrue();
		Work work = start(0, Work.class).getBean(Work.class);
		await().until(() -> work.answer("a", null).isPresent());
		other.unlock();
	}

	@Test
	void listenersHearOfEachRoleInOrder() {
		AnnotationConfigApplicationContext application = start(0, Work.class, LeaderEvents.class, Log.class);
		Log log = application.getBean(Log.class);
		await().until(() -> log.events().size() == 2);
		application.stop();
		await().until(() -> log.events().size() == 4);
		application.start();
		await().until(() -> log.events().size() == 6);
		application.close();

		assertThat(log.events()).containsExactly("OnGrantedEvent work", "granted work", "OnRevokedEvent work",
				"revoked work", "OnGrantedEvent work", "granted work", "OnRevokedEvent work", "revoked work");
	}

	@Test
	void endpointsRunOnTheNodeThatHasTheirRole() {
		Class<?>[] beans = { Work.class, LeaderEvents.class, Roles.class, Endpoint.class };
		Endpoint first = start(0, beans).getBean(Endpoint.class);
		await().until(first::isRunning);
		Endpoint second = start(1, beans).getBean(Endpoint.class);
		assertThat(second.isRunning()).isFalse();

		this.applications.get(0).close();
		await().until(second::isRunning);
	}

	/** Otherwise, the job would run on two nodes whenever one is restarted. */
	@Test
	void theRoleIsKeptUntilTheMethodHasReturned() {
		LongJob first = start(0, LongJob.class).getBean(LongJob.class);
		CompletableFuture<Void> job = CompletableFuture.runAsync(() -> await().until(() -> {
			first.work();
			return first.hasBegun();
		}));
		await().until(first::hasBegun);
		LongJob second = start(1, LongJob.class).getBean(LongJob.class);
		LeaderRoles roles = this.applications.get(0).getBean(LeaderRoles.class);
		CompletableFuture<Void> stop = CompletableFuture.runAsync(this.applications.get(0)::close);
		await().until(() -> !roles.isRunning());

		second.work();
		assertThat(second.hasBegun()).isFalse();
		assertThat(stop).isNotDone();
		first.end();
		assertThat(job).succeedsWithin(Patience.LIMIT);
		assertThat(stop).succeedsWithin(Patience.LIMIT);
		second.end();
		await().until(() -> {
			second.work();
			return second.hasBegun();
		});
	}

	@Test
	void beansThatAreMadeLaterAreGuardedToo() {
		AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();
		RootBeanDefinition each = new RootBeanDefinition(Work.class);
		each.setScope(BeanDefinition.SCOPE_PROTOTYPE);
		application.registerBeanDefinition("each", each);
		application.registerBean(ClusterLocks.class, () -> this.locks.get(0));
		application.register(OnLeaderConfiguration.class);
		this.applications.add(application);
		application.refresh();

		await().until(() -> application.getBean(Work.class).answer("a", null).isPresent());
		application.stop();
		assertThat(application.getBean(Work.class).answer("b", null)).isEmpty();
	}

	@Test
	void methodsThatWouldRunOnAllNodesAreRefusedAtTheStart() {
		assertThatException().isThrownBy(() -> start(0, Hidden.class))
			.havingRootCause()
			.withMessageContaining("Hidden.work is private, static or final");
		assertThatException().isThrownBy(() -> start(1, Counting.class))
			.havingRootCause()
			.withMessageContaining("Counting.work returns int");
		assertThatException().isThrownBy(() -> start(1, Inheriting.class))
			.havingRootCause()
			.withMessageContaining("PackageJob.work is only visible in its package");
		assertThatException().isThrownBy(() -> start(2, Wordy.class))
			.havingRootCause()
			.withMessageContaining("Wordy.work has a role of 200 characters, and the limit is 190");
	}

	/** Otherwise, nobody would send the mail. */
	@Test
	void aMethodThatCountsAsDoneOnceItReturnsIsRefused() {
		assertThatException().isThrownBy(() -> start(0, Mails.class))
			.havingRootCause()
			.withMessageContaining("Mails.send has @Effect as well");
	}

	static class Work {

		private final List<String> seen = new CopyOnWriteArrayList<>();

		@OnLeader("work")
		Optional<Long> answer(String question, ClusterLock lock) {
			this.seen.add(question);
			return Optional.of(lock.token());
		}

		List<String> seen() {
			return this.seen;
		}

	}

	static class Starter implements SmartLifecycle {

		private final Work work;

		private Optional<Long> answer = Optional.empty();

		Starter(Work work) {
			this.work = work;
		}

		@Override
		public void start() {
			this.answer = this.work.answer("at the start", null);
		}

		@Override
		public void stop() {
			this.answer = Optional.empty();
		}

		@Override
		public boolean isRunning() {
			return this.answer.isPresent();
		}

	}

	static class LongJob {

		private final CountDownLatch begun = new CountDownLatch(1);

		private final CountDownLatch end = new CountDownLatch(1);

		@OnLeader
		void work() {
			this.begun.countDown();
			try {
				this.end.await();
			}
			catch (InterruptedException ex) {
				throw new IllegalStateException("Nothing was to interrupt this", ex);
			}
		}

		boolean hasBegun() {
			return this.begun.getCount() == 0;
		}

		void end() {
			this.end.countDown();
		}

	}

	@EnableScheduling
	static class Jobs {

		private final List<Long> tokens = new CopyOnWriteArrayList<>();

		private final List<String> plain = new CopyOnWriteArrayList<>();

		@OnLeader
		@Scheduled(fixedDelay = 5)
		void withLock(ClusterLock lock) {
			this.tokens.add(lock.token());
		}

		@OnLeader
		@Scheduled(fixedDelay = 5)
		void without() {
			this.plain.add("run");
		}

		List<Long> tokens() {
			return this.tokens;
		}

		List<String> plain() {
			return this.plain;
		}

	}

	static class Log {

		private final List<String> events = new CopyOnWriteArrayList<>();

		@EventListener
		void granted(LeadershipGrantedEvent event) {
			this.events.add("granted " + event.role());
		}

		@EventListener
		void revoked(LeadershipRevokedEvent event) {
			this.events.add("revoked " + event.role());
		}

		@EventListener
		void integration(AbstractLeaderEvent event) {
			this.events.add(event.getClass().getSimpleName() + " " + event.getRole());
		}

		List<String> events() {
			return this.events;
		}

	}

	static class Closing {

		private final CompletableFuture<Void> closed = new CompletableFuture<>();

		private final ConfigurableApplicationContext application;

		Closing(ConfigurableApplicationContext application) {
			this.application = application;
		}

		@EventListener
		void granted(LeadershipGrantedEvent event) {
			this.application.close();
			this.closed.complete(null);
		}

	}

	static class Hidden {

		@OnLeader
		private void work() {
			throw new IllegalStateException("Nothing calls this");
		}

	}

	static class Inheriting extends PackageJob {

	}

	static class Endpoint extends AbstractEndpoint {

		Endpoint() {
			setRole("work");
		}

		@Override
		public String getComponentType() {
			return "test";
		}

		@Override
		protected void doStart() {
			// It reports whether it is running.
		}

		@Override
		protected void doStop() {
			// It reports whether it is running.
		}

	}

	static class Roles {

		@Bean(IntegrationContextUtils.INTEGRATION_LIFECYCLE_ROLE_CONTROLLER)
		SmartLifecycleRoleController roles() {
			return new SmartLifecycleRoleController();
		}

	}

	static class Mails {

		@OnLeader
		@Effect(name = "mail")
		void send(String address) {
			throw new IllegalStateException("Nothing calls this");
		}

	}

	static class Wordy {

		private static final String TEN = "0123456789";

		private static final String FIFTY = TEN + TEN + TEN + TEN + TEN;

		@OnLeader(FIFTY + FIFTY + FIFTY + FIFTY)
		void work() {
			throw new IllegalStateException("Nothing calls this");
		}

	}

	static class Counting {

		@OnLeader
		int work() {
			return 1;
		}

	}

}
