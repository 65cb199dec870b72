package io.omnipaxos.storage.tool;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.omnipaxos.core.LogEntry;
import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.LoneNode;
import io.omnipaxos.storage.Storages;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Creates a new cluster with one of the remaining nodes. */
class NewClusterTests {

	private static final NodeId SELF = new NodeId(2);

	private static final ClusterConfig THREE = ClusterConfig.of(1, 1, 2, 3);

	@TempDir
	private Path directory;

	private final TypedTool tool = new TypedTool();

	/**
	 * Writes the log of one of three nodes, which only knows that the first entry is
	 * decided.
	 */
	private String oneOfThree(Storages kind) {
		String where = this.directory.resolve("node").toString();
		List<Entry> entries = new ArrayList<>();
		for (int i = 1; i <= 3; i++) {
			entries.add(new Entry.Command(new ProposalId(new NodeId(1), 1, i), Payload.ofText("\"entry " + i + "\"")));
		}
		Ballot leader = new Ballot(1, 4, 0, new NodeId(1));
		try (StorageFactory factory = kind.open(where); Storage log = factory.open("texts")) {
			log.write(List.of(new StorageOp.StartSession(7, THREE), new StorageOp.SetPromise(leader),
					new StorageOp.SetAcceptedRound(leader), new StorageOp.Append(0, entries),
					new StorageOp.SetDecided(1, SessionTable.of(List.of(entries.get(0).id())),
							new Lineage(Lineage.identityOf(entries.get(0)), null, 0))));
		}
		return where;
	}

	@ParameterizedTest
	@EnumSource(names = { "FILE", "ROCKSDB" })
	@Tag("full")
	void aNodeGoesOnAloneWithAllThatItHas(Storages kind) {
		String where = oneOfThree(kind);
		String place = ((kind == Storages.FILE) ? "file:" : "rocksdb:") + where;

		this.tool.succeeds("alone", place);
		assertThat(this.tool.output()).contains("Log texts has 3 entries", "whether the last 2 were decided",
				"Or use 'recover'", "Nothing was changed");
		this.tool.refuses("needs another name than", "alone", place, "bank");
		this.tool.succeeds("alone", place, "savings");
		assertThat(this.tool.output())
			.contains("omnipaxos_work_start SET cluster_name = 'savings' WHERE cluster_name = 'bank'");
		this.tool.succeeds("show", place);
		assertThat(this.tool.output()).contains("Cluster savings", "configuration 2 of {2}");

		try (LoneNode node = LoneNode.start(kind.open(where, "savings", SELF))) {
			assertThat(node.log().append("after")).succeedsWithin(LoneNode.PATIENCE);
			assertThat(node.log().readDecidedSuffix(0).orElseThrow()).filteredOn(LogEntry.Decided.class::isInstance)
				.extracting((entry) -> ((LogEntry.Decided<String>) entry).value())
				.containsExactly("entry 1", "entry 2", "entry 3", "after");
		}
	}

	@Test
	void aStorageThatWasMovedDoesNotGoOn() {
		String from = "file:" + oneOfThree(Storages.FILE);
		this.tool.succeeds("move", from, "rocksdb:" + this.directory.resolve("to"));

		this.tool.refuses("No node starts from here again", "alone", from, "savings");
	}

}
