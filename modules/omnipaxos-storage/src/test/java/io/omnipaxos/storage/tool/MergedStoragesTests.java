package io.omnipaxos.storage.tool;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.omnipaxos.core.model.Ballot;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.Entry;
import io.omnipaxos.core.model.Lineage;
import io.omnipaxos.core.model.Membership;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.core.model.Payload;
import io.omnipaxos.core.model.ProposalId;
import io.omnipaxos.core.model.SessionTable;
import io.omnipaxos.core.storage.Storage;
import io.omnipaxos.core.storage.StorageFactory;
import io.omnipaxos.core.storage.StorageOp;
import io.omnipaxos.storage.file.FileStorageFactory;
import io.omnipaxos.storage.internal.format.NodeData;
import io.omnipaxos.storage.internal.move.MoveStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Storages of a cluster of three, written by hand. The log {@code 4:ab.c} has the ballot
 * 4, two decided entries, and one more. A {@code !} hands it over to the nodes 3 to 5.
 */
@Tag("full")
class MergedStoragesTests {

	private final TypedTool tool = new TypedTool();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource(textBlock = """
			1:ab.,    1:a.bc,  abc
			1:a.xyz,  2:a.b,   ab
			1:ab.xy,  2:a.bc,  abc
			1:abc.,   2:a.b,   abc
			1:ab.xy,  2:a.b,   ab
			1:.xy,    2:.a,    a
			0:.,      1:a.b,   ab
			""")
	void eachLogIsWhatANewLeaderWouldAdopt(String one, String other, String merged) {
		write(1, "orders", one);
		write(2, "orders", other);
		write(1, "prices", other);
		write(2, "prices", one);
		write(2, "stock", "1:a.");

		this.tool.succeeds("recover", place(1), place(2), place(9));

		assertThat(List.of(read("orders"), read("prices"), read("stock"))).containsExactly(merged, merged, "a");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			1:ab. | 2:a.xy | don't continue the decided ones     | ab
			1:a.  | 1:a.b! | only 0 of the 2 storages            | ab
			1:a.  | 1:ab!. | from configuration 2 of {3, 4, 5}   | ab
			""")
	void twoStoragesMayNotBeEnough(String one, String other, String reason, String merged) {
		write(1, "orders", one);
		write(2, "orders", other);

		this.tool.refuses(reason, "recover", place(1), place(2), place(9));
		this.tool.succeeds("recover", place(1), place(2), place(9), "--alone");

		assertThat(read("orders")).isEqualTo(merged);
	}

	@ParameterizedTest
	@CsvSource({ "1:ab., 1:xb.", "1:abc., 1:ax.", "1:abc., 1:acb." })
	void differentHistoriesAreNeverMerged(String one, String other) {
		write(1, "orders", one);
		write(2, "orders", other);

		this.tool.refuses("different histories of log orders", "recover", place(1), place(2), place(9), "--alone");
	}

	@Test
	void aDiskThatHasReplacedALostOneDoesNotCount() {
		writeBoth();
		try (StorageFactory first = open(1)) {
			first.peersIn(1).rememberPeer(new NodeId(2), "the lost disk");
		}

		this.tool.refuses("only 1 of the 2 storages", "recover", place(1), place(2), place(9));
	}

	@Test
	void newDisksThatHaveNotFetchedALogDoNotShowThatItIsEmpty() {
		for (int node = 1; node <= 2; node++) {
			try (StorageFactory storage = open(node); Storage log = storage.open("orders")) {
				log.write(List.of(new StorageOp.StartSession(7, ClusterConfig.of(4, 1, 2, 3))));
			}
		}

		this.tool.refuses("what was decided before configuration 4", "recover", place(1), place(2), place(9));
	}

	@Test
	void aLogThatOnlyOtherDisksHaveIsReported() {
		writeBoth();
		try (StorageFactory second = open(2)) {
			second.rememberLogs(Map.of("orders", 1, "dropped", 1, "ended", 2));
		}

		this.tool.refuses("Log dropped is lost", "recover", place(1), place(2), place(9));
		assertThat(this.tool.output()).doesNotContain("ended");
	}

	@Test
	void mistakesChangeNothing() {
		writeBoth();
		write(3, "orders", "1:a.");
		new FileStorageFactory(this.directory.resolve("4"), "bank", new NodeId(4), 1 << 20).close();
		new FileStorageFactory(this.directory.resolve("5"), "shop", new NodeId(1), 1 << 20).close();

		this.tool.refuses("Name each storage once", "recover", place(1), place(1), place(9));
		this.tool.refuses("is not empty", "recover", place(1), place(2), place(3));
		this.tool.refuses("is inside", "recover", place(1), place(2), place(2) + "/new");
		this.tool.refuses("belongs to cluster bank", "recover", place(1), place(4), place(9));
		this.tool.refuses("of the same node", "recover", place(1), place(5), place(9));
		this.tool.refuses("There are no logs", "recover", place(5), place(9));
		this.tool.refuses("There is no directory", "recover", place(1), place(7), place(9));
		this.tool.refuses("merge them with 'recover'", "move", place(1), place(2), place(9));

		assertThat(Stream.of(1, 2, 3).map(this::markOf)).allMatch(Optional::isEmpty);
		assertThat(this.directory.resolve("9")).doesNotExist();
	}

	@Test
	void noStorageIsRecoveredTwice() {
		writeBoth();
		write(3, "orders", "1:a.");
		this.tool.succeeds("recover", place(1), place(2), place(9));

		this.tool.refuses("already moved", "recover", place(1), place(2), place(8));
		this.tool.refuses("already moved", "recover", place(3), place(2), place(8));
		this.tool.refuses("already moved", "recover", place(1), place(3), place(8));
		this.tool.refuses("already moved", "recover", place(2), place(8), "--alone");
		this.tool.refuses("nothing to cancel", "cancel", place(2));
	}

	@Test
	void aRecoveryThatEndsAfterItsChoiceIsOnlyCompletedWithThatCopy() {
		writeBoth();
		write(3, "orders", "1:a.");
		this.tool.succeeds("recover", place(1), place(2), place(9));
		MoveMark choice = markOf(1).orElseThrow().choosing();
		mark(1, choice);
		mark(9, choice.at(MoveStage.ARRIVING));

		this.tool.refuses("Use the last target", "recover", place(1), place(2), place(3));
		this.tool.succeeds("recover", place(1), place(2), place(9));

		assertThat(markOf(9)).isEmpty();
	}

	@Test
	void aRecoveryThatEndsBeforeItsChoiceIsRepeatedWithAnEmptyTarget() {
		writeBoth();
		this.tool.succeeds("recover", place(1), place(2), place(8));
		MoveMark begun = markOf(1).orElseThrow().at(MoveStage.LEAVING);
		mark(1, begun);
		mark(8, begun.choosing().at(MoveStage.ARRIVING));

		this.tool.refuses("is not empty", "recover", place(1), place(2), place(8));
		this.tool.succeeds("recover", place(1), place(2), place(9));

		assertThat(read("orders")).isEqualTo("ab");
		assertThat(markOf(8)).isPresent();
	}

	private void writeBoth() {
		write(1, "orders", "1:a.");
		write(2, "orders", "1:a.b");
	}

	private void write(int node, String name, String description) {
		ClusterConfig three = ClusterConfig.of(1, 1, 2, 3);
		Ballot ballot = new Ballot(1, description.charAt(0) - '0', 0, new NodeId(3));
		List<Entry> entries = description.substring(2)
			.replace(".", "")
			.chars()
			.mapToObj(MergedStoragesTests::entry)
			.toList();
		List<Entry> decided = entries.subList(0, description.indexOf('.') - 2);
		try (StorageFactory storage = open(node); Storage log = storage.open(name)) {
			log.write(List.of(new StorageOp.StartSession(7, three), new StorageOp.SetPromise(ballot),
					new StorageOp.SetAcceptedRound(ballot)));
			if (!entries.isEmpty()) {
				log.write(List.of(new StorageOp.Append(0, entries)));
			}
			if (!decided.isEmpty()) {
				Lineage lineage = Lineage.UNKNOWN.withLog(Lineage.identityOf(entries.get(0)));
				if (decided.get(decided.size() - 1) instanceof Entry.StopSign sign) {
					lineage = lineage.with(sign, decided.size() - 1, three, ballot);
				}
				log.write(List.of(new StorageOp.SetDecided(decided.size(),
						SessionTable.of(decided.stream().map(Entry::id).toList()), lineage)));
			}
		}
	}

	private static Entry entry(int letter) {
		ProposalId id = new ProposalId(new NodeId(letter), 1, 1);
		Membership next = new Membership(ClusterConfig.of(2, 3, 4, 5), Map.of(), Map.of(), true);
		return (letter == '!') ? new Entry.StopSign(id, next, Payload.EMPTY)
				: new Entry.Command(id, Payload.ofText(Character.toString(letter)));
	}

	/** Returns the decided commands of the target. */
	private String read(String name) {
		try (NodeData data = data(9); Storage log = data.storage().open(name)) {
			return LogCheck.entries(log, 0, log.load().decidedIndex())
				.stream()
				.map((entry) -> (entry instanceof Entry.Command command) ? command.payload().asText() : "")
				.collect(Collectors.joining());
		}
	}

	private Optional<MoveMark> markOf(int number) {
		try (NodeData data = data(number)) {
			return MoveMark.of(data.identity());
		}
	}

	private void mark(int number, MoveMark mark) {
		try (NodeData data = data(number)) {
			data.identify(mark.on(data.identity()));
		}
	}

	private NodeData data(int number) {
		return new Place(place(number), Login.of("FROM", Map.of())).open();
	}

	private StorageFactory open(int node) {
		return new FileStorageFactory(this.directory.resolve(Integer.toString(node)), "shop", new NodeId(node),
				1 << 20);
	}

	private String place(int number) {
		return "file:" + this.directory.resolve(Integer.toString(number));
	}

}
