package io.omnipaxos.sample.kv;

import java.io.IOException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import io.omnipaxos.test.internal.Effort;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Members change in each way while nodes are killed, paused and disconnected. The system
 * property {@code omnipaxos.faults.seed} sets the order.
 */
@Tag("long")
@EnabledOnOs(value = OS.LINUX, disabledReason = "Only Linux has an address for each link from the start")
class ChangingMembersIT {

	private static final long SEED = Long.getLong("omnipaxos.faults.seed", System.currentTimeMillis());

	@Test
	void nothingIsLostDoubledOrShownWrongly() throws IOException {
		Random random = new Random(SEED);
		try (ChangingCluster cluster = ChangingCluster.cuttable("changing-members")) {
			cluster.chronicle().note("Members change with seed %d", SEED);
			MemberChangeRun run = new MemberChangeRun(cluster, random);
			for (int pass = 0; pass < Effort.factor(); pass++) {
				List<MemberChangeRun.Kind> kinds = Arrays.asList(MemberChangeRun.Kind.values());
				Collections.shuffle(kinds, random);
				for (MemberChangeRun.Kind kind : kinds) {
					run.run(kind);
				}
			}
		}
	}

}
