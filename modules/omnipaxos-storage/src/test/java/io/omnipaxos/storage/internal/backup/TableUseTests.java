package io.omnipaxos.storage.internal.backup;

import io.omnipaxos.core.model.Payload;
import io.omnipaxos.support.internal.copy.LogStart;
import io.omnipaxos.support.internal.shared.WorkflowTable;
import org.junit.jupiter.api.Test;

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

	private static TableUse read(String log, String... pieces) {
		TableUse use = new TableUse();
		use.begin(new LogStart(log, 0, null));
		for (String piece : pieces) {
			use.snapshot(Payload.ofText(piece));
		}
		return use;
	}

}
