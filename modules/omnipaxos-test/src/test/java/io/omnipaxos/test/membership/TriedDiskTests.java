package io.omnipaxos.test.membership;

import java.util.Random;

import io.omnipaxos.core.OmniPaxos;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Payload;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A node may have a disk that was used for a test of the same cluster, without any
 * entries. It knows a later leader than the others, and has an empty log.
 */
class TriedDiskTests {

	private static final ClusterConfig SETTINGS = ClusterConfig.of(1, 1, 2, 3);

	private final DecidedLog log = new DecidedLog(SETTINGS);

	private final MovingCluster cluster = new MovingCluster(new Random(1), this.log, true);

	@BeforeEach
	void start() {
		this.cluster.calmDown();
		this.cluster.start(1, SETTINGS);
		this.cluster.start(2, SETTINGS);
		this.cluster.pass(50);
		this.cluster.tell(1, OmniPaxos::tryBecomeLeader);
		this.cluster.pass(50);
		this.cluster.bringTriedDisk(3, SETTINGS);
	}

	@Test
	void whatWasAnsweredStays() {
		answerAndLose("answered");

		this.cluster.start(3, SETTINGS);
		goOn();

		assertThat(this.log.count("answered")).isOne();
	}

	/** It then has a log, which must not be preferred to longer ones. */
	@Test
	void whatWasAnsweredStaysOnceTheNodeHasLearntAPartOfIt() {
		this.cluster.tell(1, (core) -> core.append(Payload.ofText("before")));
		this.cluster.pass(50);
		this.cluster.links((from, to) -> from + to != 4);
		this.cluster.start(3, SETTINGS);
		for (int ticks = 0; ticks < 50 && this.cluster.core(3).indexes().decided() == 0; ticks++) {
			this.cluster.pass(1);
		}
		assertThat(this.cluster.core(3).indexes().decided()).isPositive();
		this.cluster.stop(3);
		answerAndLose("answered");

		this.cluster.start(3, SETTINGS);
		goOn();

		assertThat(this.log.count("answered")).isOne();
	}

	/**
	 * The first node decides an entry, and is lost before the second one learns of that.
	 */
	private void answerAndLose(String text) {
		int before = this.log.size();
		this.cluster.links((from, to) -> from != 1 || this.log.size() == before);
		this.cluster.tell(1, (core) -> core.append(Payload.ofText(text)));
		this.cluster.pass(1);
		assertThat(this.log.count(text)).isOne();
		this.cluster.stop(1);
		this.cluster.links((from, to) -> true);
	}

	private void goOn() {
		this.cluster.pass(50);
		this.cluster.tell(3, (core) -> core.append(Payload.ofText("last")));
		this.cluster.pass(50);
		assertThat(this.log.count("last")).isOne();
	}

}
