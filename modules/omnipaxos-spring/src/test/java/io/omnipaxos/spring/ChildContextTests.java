package io.omnipaxos.spring;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;

import io.omnipaxos.node.lock.ClusterLocks;
import io.omnipaxos.spring.OnLeaderTests.Work;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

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

	/** If both asked for it, the methods of the loser would run on no node. */
	@Test
	void aChildSharesARoleWithItsParent() {
		ApplicationContext parent = parentWithWork();
		AnnotationConfigApplicationContext child = childOf(parent, OnLeaderConfiguration.class, Work.class);
		Work ofParent = parent.getBean(Work.class);
		Work ofChild = child.getBean(Work.class);

		assertThat(ofChild.answer("a", null)).isPresent().isEqualTo(ofParent.answer("a", null));
		child.close();
		assertThat(ofChild.answer("b", null)).isEmpty();
		assertThat(ofParent.answer("b", null)).isPresent();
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

}
