package io.omnipaxos.spring.internal.leader;

import java.util.concurrent.CompletableFuture;

import io.omnipaxos.node.lock.ClusterLock;
import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.test.internal.Patience;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Where Spring's processor for {@code @Scheduled} stays, and where it can't. */
class LeaderSchedulingTests {

	private final LocalCluster cluster = new LocalCluster(ClusterLocks.log());

	private final ClusterLocks locks = ClusterLocks.on(this.cluster.node(0));

	private final AnnotationConfigApplicationContext application = new AnnotationConfigApplicationContext();

	@BeforeEach
	void start() {
		ClusterLocks.on(this.cluster.node(1));
		ClusterLocks.on(this.cluster.node(2));
		this.cluster.start();
		this.application.register(Scheduling.class);
	}

	@AfterEach
	void stop() {
		this.application.close();
		this.cluster.close();
	}

	@Test
	void anApplicationWithoutLocksKeepsTheProcessorOfSpring() {
		this.application.refresh();

		assertThat(this.application.getBean(ScheduledAnnotationBeanPostProcessor.class))
			.isExactlyInstanceOf(ScheduledAnnotationBeanPostProcessor.class);
	}

	@Test
	void theDeclaredTypeMayHideTheMethod() {
		this.application.registerBean(ClusterLocks.class, () -> this.locks);

		assertThatJobGetsItsLock(HiddenJob.class);
	}

	@Test
	void declaredTypesMayHideTheMethodAndTheLocks() {
		this.application.registerBean("locks", Object.class, () -> this.locks);

		assertThatJobGetsItsLock(HiddenJob.class);
	}

	@Test
	void theLocksMayBeInAParentContext() {
		GenericApplicationContext parent = new GenericApplicationContext();
		parent.registerBean(ClusterLocks.class, () -> this.locks);
		parent.refresh();
		this.application.setParent(parent);

		assertThatJobGetsItsLock(HiddenJob.class);
	}

	@Test
	void aLaterPostProcessorMayDefineTheLocks() {
		BeanFactoryPostProcessor later = (beans) -> beans.registerSingleton("locks", this.locks);
		this.application.registerBean(BeanFactoryPostProcessor.class, () -> later);

		assertThatJobGetsItsLock(HiddenJob.class);
	}

	@Test
	void theStartBlamesTheMissingLocksAndNotTheParameter() {
		this.application.register(Job.class);

		assertThatExceptionOfType(NoSuchBeanDefinitionException.class).isThrownBy(this.application::refresh)
			.withMessageContaining("ClusterLocks");
	}

	private void assertThatJobGetsItsLock(Class<?> source) {
		this.application.register(source);
		this.application.refresh();
		assertThat(this.application.getBean(Job.class).lock()).succeedsWithin(Patience.LIMIT).isNotNull();
	}

	@EnableScheduling
	@Import(OnLeaderConfiguration.class)
	static class Scheduling {

	}

	static class HiddenJob {

		@Bean
		Runnable job() {
			return new Job();
		}

	}

	static class Job implements Runnable {

		private final CompletableFuture<ClusterLock> lock = new CompletableFuture<>();

		@Override
		public void run() {
			throw new AssertionError("Only the method with the lock is scheduled");
		}

		@OnLeader
		@Scheduled(fixedDelay = 5)
		void run(ClusterLock lock) {
			this.lock.complete(lock);
		}

		CompletableFuture<ClusterLock> lock() {
			return this.lock;
		}

	}

}
