package io.omnipaxos.storage.tool;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.Storages;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("full")
class DumpTests {

	@TempDir
	private Path directory;

	private final TypedTool tool = new TypedTool();

	private String storage;

	@BeforeEach
	void write() {
		String where = TypedTool.twoLogs(this.directory);
		this.storage = "file:" + where;
		List<Entry> entries = new ArrayList<>();
		for (Payload payload : List.of(Payload.ofText("first"), Payload.ofText("{\"a\":\"\\ü\u001b\n\"}"),
				Payload.of(new byte[] { -1, 0 }), Payload.ofText("last"))) {
			entries.add(new Entry.Command(new ProposalId(new NodeId(1), 1, entries.size() + 1), payload));
		}
		try (StorageFactory factory = Storages.FILE.open(where); Storage log = factory.open("notes")) {
			log.write(List.of(new StorageOp.Append(0, entries), new StorageOp.SetDecided(3, SessionTable.EMPTY),
					new StorageOp.Trim(1, SessionTable.EMPTY)));
		}
	}

	@Test
	void aStorageIsPrintedAsLinesOfAsciiWithWhatIsNotDecided() {
		this.tool.succeeds("dump", this.storage, "notes");

		assertThat(this.tool.output()).isEqualTo("""
				{"compactedBefore":1}
				{"index":1,"decided":true,"text":"{\\"a\\":\\"\\\\\\u00fc\\u001b\\u000a\\"}"}
				{"index":2,"decided":true,"base64":"/wA="}
				{"index":3,"decided":false,"text":"last"}
				""");
	}

	@Test
	void aStorageAndItsBackupHaveTheSameRange() {
		String backup = this.directory.resolve("all.backup").toString();
		this.tool.succeeds("backup", this.storage, backup);

		for (String source : List.of(this.storage, backup)) {
			this.tool.succeeds("dump", source, "notes", "2", "3");
			assertThat(this.tool.output()).isEqualTo("{\"index\":2,\"decided\":true,\"base64\":\"/wA=\"}\n");
			this.tool.succeeds("dump", source, "notes", "9");
			assertThat(this.tool.output()).isEmpty();
			this.tool.refuses("Name one of these: [accounts, notes, orders]", "dump", source, "note");
		}
	}

	@Test
	void aWrongRangeIsRefused() {
		this.tool.refuses("'-1' is not an index", "dump", this.storage, "notes", "-1");
		this.tool.refuses("has to be greater than 2", "dump", this.storage, "notes", "2", "2");
	}

	@Test
	void aMistypedBackupIsReportedAsAMissingFile() {
		this.tool.refuses("there is no backup file of that name", "dump", "missing.backup", "notes");
	}

	@Test
	void anOutputThatTakesNothingFailsTheCommand() {
		PrintStream closed = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
		closed.close();

		assertThat(new StorageTool(closed, Map.of()).run("dump", this.storage, "notes")).isOne();
	}

}
