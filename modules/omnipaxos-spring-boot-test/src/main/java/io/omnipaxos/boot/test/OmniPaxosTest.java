package io.omnipaxos.boot.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Starts an application several times in this JVM, as the nodes of one cluster, and
 * passes a {@link TestCluster} to the test, as a parameter of its constructor or of a
 * method: <pre class="code">
 * &#64;OmniPaxosTest(nodes = 3)
 * class ShopTests {
 *
 * 	&#64;Test
 * 	void sellsWhileANodeIsCutOff(TestCluster cluster) {
 * 		cluster.isolate(3);
 * 		assertThat(cluster.bean(1, Shop.class).order("book")).isTrue();
 * 		cluster.heal();
 * 		cluster.awaitSame();
 * 	}
 *
 * }
 * </pre>
 * <p>
 * The nodes are connected in memory, keep their logs in memory, and detect faults in a
 * fraction of a second. An H2 database of the application is replaced by one in memory
 * for each node. All tests of a class share the nodes and their data. After each test,
 * links are restored, and killed nodes are restarted.
 * <p>
 * Spring's test annotations, such as {@code @ActiveProfiles} and {@code @MockitoBean},
 * have no effect on the nodes, and cause a warning. Use {@link #properties()} and
 * {@link #classes()} instead.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Inherited
@ExtendWith(OmniPaxosExtension.class)
public @interface OmniPaxosTest {

	/** Number of nodes. Their pids start at 1. */
	int nodes() default 3;

	/**
	 * Configuration classes of the application. By default the one with
	 * {@code @SpringBootApplication}, in the package of the test or above.
	 */
	Class<?>[] classes() default {};

	/**
	 * Properties of every node, such as {@code shop.opening-hours=always}. The pid of the
	 * node is in <code>${omnipaxos.server.pid}</code>. They override the settings of the
	 * application, and the defaults of the test, such as its short timeouts.
	 */
	String[] properties() default {};

	/**
	 * Whether each node has a web server, on a free port. The node's
	 * {@link TestCluster#context(long) context} has it as {@code local.server.port}. If
	 * the management port is taken, the node gets a free one, which is in
	 * {@code local.management.port}.
	 */
	boolean web() default false;

}
