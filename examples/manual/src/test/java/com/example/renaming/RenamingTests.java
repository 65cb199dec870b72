package com.example.renaming;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.omnipaxos.core.ServerConfig;
import io.omnipaxos.core.model.ClusterConfig;
import io.omnipaxos.core.model.NodeId;
import io.omnipaxos.node.EntrySamples;
import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.LocalNetwork;
import io.omnipaxos.node.OmniPaxosConfig;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Applied;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.storage.file.FileStorageFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Each nested class is one release of the same state and its command. */
@Tag("full")
class RenamingTests {

	@TempDir
	private Path directory;

	@Test
	void aComponentOfACommandKeepsItsStoredName() {
		run(StateType.of(Original.class, Original.Restock.class),
				(state) -> state.submit(new Original.Restock("book", 2)));
		run(StateType.of(Inventory.class, Inventory.Restock.class),
				(state) -> state.submit(new Inventory.Restock("book", 3)));

		Integer afterRollback = run(StateType.of(Original.class, Original.Restock.class),
				(state) -> state.read((original) -> original.stock.get("book")));

		assertThat(afterRollback).isEqualTo(5);
	}

	@Test
	void theStoredNameOfAComponentChangesInTwoReleases() {
		EntrySamples samples = EntrySamples.in(this.directory);
		samples.check("order", EntryType.of(First.Order.class).codec(), List.of(new First.Order("o1", 2)));

		assertThat(samples.check("order", EntryType.of(Order.class).codec(), List.of(new Order("o2", 3))))
			.containsExactly(new Order("o1", 2), new Order("o2", 3));
		assertThat(samples.check("order", EntryType.of(First.Order.class).codec(), List.of()))
			.containsExactly(new First.Order("o1", 2), new First.Order("o2", 3));
	}

	@Test
	void earlierEntriesStayReadable() {
		EntrySamples.in(Path.of("src/test/resources/entries"))
			.check(EntryType.of(Order.class), List.of(new Order("o1", 2)));
	}

	/** Starts a release on the storage of the previous one. */
	private <S, R> R run(StateType<S> release, Function<Replicated<S>, CompletableFuture<R>> action) {
		StateType<S> type = release.named("inventory");
		NodeId id = new NodeId(1);
		OmniPaxosConfig config = new OmniPaxosConfig(ClusterConfig.of(1, 1),
				ServerConfig.of(id).withElectionTickTimeout(2));
		try (FileStorageFactory storage = new FileStorageFactory(this.directory, "shop", id);
				OmniPaxosNode node = OmniPaxosNode.builder(config)
					.storage(storage)
					.transport(new LocalNetwork().transport())
					.log(type.log())
					.build()) {
			Replicated<S> state = type.on(node);
			node.start();
			return action.apply(state).join();
		}
	}

	static class Original {

		private final Map<String, Integer> stock = new TreeMap<>();

		record Restock(String sku, int count) implements Command<Original, Integer> {

			@Override
			public Integer applyTo(Original inventory, Applied at) {
				return inventory.stock.merge(this.sku, this.count, Integer::sum);
			}

		}

	}

	static class Inventory {

		private final Map<String, Integer> stock = new TreeMap<>();

		record Restock(String sku, @JsonProperty("count") int quantity) implements Command<Inventory, Integer> {

			@Override
			public Integer applyTo(Inventory inventory, Applied at) {
				return inventory.stock.merge(this.sku, this.quantity, Integer::sum);
			}

		}

	}

	interface First {

		record Order(String id, @JsonAlias("quantity") int count) {
		}

	}

	record Order(String id, @JsonAlias("count") int quantity) {
	}

}
