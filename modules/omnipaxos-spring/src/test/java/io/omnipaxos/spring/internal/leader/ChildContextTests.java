package io.omnipaxos.spring.internal.leader;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.LocalCluster;
import io.omnipaxos.spring.OnLeader;
import io.omnipaxos.spring.internal.integration.LeaderEvents;
import io.omnipaxos.spring.internal.leader.OnLeaderTests.Log;
import io.omnipaxos.spring.internal.leader.OnLeaderTests.Work;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.channel.DirectChannel;
import org.springframework.integration.endpoint.EventDrivenConsumer;
import org.springframework.integration.handler.BridgeHandler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.awaitility.Awaitility.await;

/** Methods that run on one node only, in an application with a child context. */
class ChildContextTests {

	private final LocalCluster cluster = new LocalCluster(ClusterLocks.log());

	private final List<ClusterLocks> locks = IntStream.range(0, 3)
		.mapToObj((node) -> ClusterLocks.on(this.cluster.node(node)))
		.toList();

	private final Deque<AnnotationConfigApplicationContext> contexts = new ArrayDeque<>();

	@BeforeEach
	void start() {
		this.cluster.start();
	}

	@AfterEach
	void stop() {
		this.contexts.forEach(AnnotationConfigApplicationContext::close);
		this.cluster.close();
	}

	/**
	 * Its beans are created, and their jobs scheduled, before the child has the locks.
	 */
	@Test
	void methodsOfAParentWithoutTheLocksAreRefused() {
		try (AnnotationConfigApplicationContext plain = new AnnotationConfigApplicationContext(Work.class)) {
			assertThatException().isThrownBy(() -> childOf(plain, OnLeaderConfiguration.class))
				.withMessageContaining("Work.answer is in a parent context, where it would run on every node");
		}
	}

	@Test
	void methodsOfAParentWithTheLocksRun() {
		ApplicationContext child = childOf(parentWithWork(), OnLeaderConfiguration.class);

		assertThat(child.getBean(Work.class).answer("a", null)).isPresent();
	}

	/** The methods of the loser would run on no node. */
	@Test
	void aChildWithARoleOfItsParentIsRefused() {
		ApplicationContext parent = parentWithWork();

		assertThatException().isThrownBy(() -> childOf(parent, OnLeaderConfiguration.class, Work.class))
			.withMessageContaining("both have @OnLeader methods of the role 'work'");
		assertThat(parent.getBean(Work.class).answer("a", null)).isPresent();
	}

	@Test
	void aChildRunsTheMethodsOfItsOwnRoles() {
		ApplicationContext child = childOf(parentWithWork(), OnLeaderConfiguration.class, Report.class);

		assertThat(child.getBean(Report.class).write()).isPresent();
		assertThat(child.getBean(Work.class).answer("a", null)).isPresent();
	}

	@Test
	void anEndpointWithARoleOfTheParentIsRefused() {
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		child.setParent(parentWithWork());
		child.registerBean(EventDrivenConsumer.class, () -> {
			EventDrivenConsumer endpoint = new EventDrivenConsumer(new DirectChannel(), new BridgeHandler());
			endpoint.setRole("work");
			return endpoint;
		});

		assertThatException().isThrownBy(() -> start(child, OnLeaderConfiguration.class, LeaderEvents.class))
			.havingRootCause()
			.withMessageContaining("has the role 'work' of a parent context");
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void listenersOfBothContextsHearOfARoleOfTheChildOnce(boolean parentInformsIntegration) {
		AnnotationConfigApplicationContext parent = new AnnotationConfigApplicationContext();
		if (parentInformsIntegration) {
			parent.register(OnLeaderConfiguration.class, LeaderEvents.class);
		}
		Log ofParent = start(parent, Log.class).getBean(Log.class);
		AnnotationConfigApplicationContext child = childOf(parent, OnLeaderConfiguration.class, LeaderEvents.class,
				Report.class, Log.class);
		Log ofChild = child.getBean(Log.class);
		await().until(() -> ofParent.events().contains("granted report"));
		child.close();

		assertThat(List.of(ofParent, ofChild))
			.allSatisfy((log) -> assertThat(log.events()).containsExactlyInAnyOrder("OnGrantedEvent report",
					"granted report", "OnRevokedEvent report", "revoked report"));
	}

	private ApplicationContext parentWithWork() {
		return start(new AnnotationConfigApplicationContext(), OnLeaderConfiguration.class, Work.class);
	}

	private AnnotationConfigApplicationContext childOf(ApplicationContext parent, Class<?>... beans) {
		AnnotationConfigApplicationContext child = new AnnotationConfigApplicationContext();
		child.setParent(parent);
		return start(child, beans);
	}

	private AnnotationConfigApplicationContext start(AnnotationConfigApplicationContext context, Class<?>... beans) {
		context.registerBean(ClusterLocks.class, () -> this.locks.get(0));
		context.register(beans);
		this.contexts.push(context);
		context.refresh();
		return context;
	}

	static class Report {

		@OnLeader("report")
		Optional<String> write() {
			return Optional.of("written");
		}

	}

}
