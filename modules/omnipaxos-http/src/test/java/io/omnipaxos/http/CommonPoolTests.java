package io.omnipaxos.http;

import java.util.Map;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;

import io.omnipaxos.core.model.NodeId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import static org.awaitility.Awaitility.await;

@Isolated
class CommonPoolTests {

	@Test
	void nodesConnectWhileTheApplicationOccupiesTheCommonPool() {
		int threads = ForkJoinPool.getCommonPoolParallelism();
		Semaphore ends = new Semaphore(0);
		Map<NodeId, Integer> ports = TestNode.freePorts(1, 2, 3);
		try (TestNode one = new TestNode(1, TestNode.settings(), ports);
				TestNode two = new TestNode(2, TestNode.settings(), ports)) {
			for (int i = 0; i < threads; i++) {
				ForkJoinPool.commonPool().execute(ends::acquireUninterruptibly);
			}
			await().until(() -> ends.getQueueLength() == threads);

			one.start(new RecordingHandler());
			two.start(new RecordingHandler());

			await().until(() -> one.transport.connections().get(new NodeId(2)).connected());
		}
		finally {
			ends.release(threads);
		}
	}

}
