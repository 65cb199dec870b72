package io.omnipaxos.benchmarks.cluster;

import io.omnipaxos.benchmarks.system.SystemKind;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class BenchmarkOptionsTests {

	@Test
	void measuresEverySystemForTenSecondsInThreeRoundsByDefault() {
		BenchmarkOptions options = BenchmarkOptions.parse(new String[0]);

		assertThat(options.systems()).containsExactly(SystemKind.values());
		assertThat(options.outstanding()).containsExactly(1, 64, 1024);
		assertThat(options.seconds()).isEqualTo(10);
		assertThat(options.rounds()).isEqualTo(3);
	}

	@Test
	void leavesOutSystemsThatDoNotSuitTheOptions() {
		assertThat(BenchmarkOptions.parse(new String[] { "--operations=write,read", "--delay=1" }).systems())
			.contains(SystemKind.OMNIPAXOS_STATE_TOMCAT, SystemKind.JGROUPS_RAFT_STATE, SystemKind.ETCD)
			.doesNotContain(SystemKind.OMNIPAXOS_FILE, SystemKind.RATIS_STATE, SystemKind.OMNIPAXOS_DATABASE);
	}

	@Test
	void refusesASystemWhoseMessagesItCannotDelay() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> BenchmarkOptions.parse(new String[] { "--systems=etcd,aeron", "--delay=1" }))
			.withMessageStartingWith("aeron is not set up for these options")
			.withMessageContaining("jgroups-raft");
	}

	@Test
	void refusesASystemThatThereIsNot() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> BenchmarkOptions.parse(new String[] { "--systems=omnipaxos-memory,zookeeper" }))
			.withMessageContaining("zookeeper")
			.withMessageContaining("omnipaxos-memory");
	}

}
