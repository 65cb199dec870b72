package io.omnipaxos.storage.internal.backup;

import java.util.List;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.copy.StateFormat;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class TableUseTests {

	private static final String WITH_ARCHIVE = "{\"works\":{},\"archive\":{\"evictions\":3}}";

	@Test
	void anArchiveIsFoundAcrossPieces() {
		assertThat(read(WorkflowTable.LOG, WITH_ARCHIVE.split("")).hasEvicted()).isTrue();
	}

	@Test
	void anArchiveMayHaveNoEvictions() {
		TableUse use = read(WorkflowTable.LOG, WITH_ARCHIVE.replace('3', '0').split(""));

		assertThat(use.isUsed()).isTrue();
		assertThat(use.hasEvicted()).isFalse();
	}

	@Test
	void neitherAWorkflowOfThatNameNorAnotherLogCounts() {
		assertThat(read(WorkflowTable.LOG, "{\"works\":{\"archive\":{\"method\":\"a\"}},\"archive\":null}").isUsed())
			.isFalse();
		assertThat(read("orders", WITH_ARCHIVE).isUsed()).isFalse();
	}

	@ParameterizedTest
	@ValueSource(strings = { "evict", "evictFailing" })
	void anEvictionAfterTheSnapshotCounts(String command) {
		TableUse use = read(WorkflowTable.LOG, WITH_ARCHIVE.replace('3', '0'));
		use.entries(List.of(new Entry.Command(new ProposalId(new NodeId(1), 1, 1),
				Payload.of(StateFormat.submission(1, command, "{}")))));

		assertThat(use.hasEvicted()).isTrue();
	}

	private static TableUse read(String log, String... pieces) {
		TableUse use = new TableUse();
		use.begin(new LogStart(log, 0, null));
		for (String piece : pieces) {
			use.snapshot(Payload.ofText(piece));
		}
		return use;
	}

}
