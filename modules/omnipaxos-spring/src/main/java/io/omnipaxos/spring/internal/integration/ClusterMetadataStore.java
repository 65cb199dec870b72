package io.omnipaxos.spring.internal.integration;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import io.omnipaxos.node.EntryType;
import io.omnipaxos.node.OmniPaxosNode;
import io.omnipaxos.node.state.Command;
import io.omnipaxos.node.state.Replicated;
import io.omnipaxos.node.state.StateType;
import io.omnipaxos.spring.internal.ClusterCalls;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.integration.metadata.ConcurrentMetadataStore;

/**
 * Stores the metadata of Spring Integration in the cluster, such as which files were
 * read. A node that takes over continues where the other one stopped. Thread-safe.
 * <p>
 * Each call waits for a majority of the nodes, for ten seconds at most, and fails with
 * {@link IllegalStateException} after that. If the cluster applies such a change later,
 * it is reverted, as long as this node runs. So a message that could not be processed is
 * not treated as one that was.
 * <p>
 * Not final, because Spring creates subclasses if beans are lazy and JMX is enabled.
 */
public class ClusterMetadataStore implements ConcurrentMetadataStore {

	private static final Logger logger = LoggerFactory.getLogger(ClusterMetadataStore.class);

	private static final StateType<MetadataTable> TYPE = StateType
		.of(MetadataTable.class, MetadataTable.Put.class, MetadataTable.PutIfAbsent.class, MetadataTable.Replace.class)
		.named("omnipaxos.metadata");

	private final Replicated<MetadataTable> table;

	private final Duration patience;

	/** Changes that have failed here and must still be reverted, by their keys. */
	private final Map<String, CompletableFuture<?>> failed = new ConcurrentHashMap<>();

	/** Uses a node that has the {@link #log()}. Call this once for each node. */
	public ClusterMetadataStore(OmniPaxosNode node) {
		this(node, ClusterCalls.PATIENCE);
	}

	ClusterMetadataStore(OmniPaxosNode node, Duration patience) {
		this.table = TYPE.on(node);
		this.patience = patience;
	}

	/** Returns the log of the store, which each node needs. */
	public static EntryType<?> log() {
		return TYPE.log();
	}

	@Override
	public void put(String key, String value) {
		submit(key, new MetadataTable.Put(key, value),
				(before) -> new MetadataTable.Replace(key, value, before.orElse(null)));
	}

	@Override
	public @Nullable String get(String key) {
		String wanted = "The value of %s can't be read".formatted(key);
		awaitTakenBack(key, wanted);
		return ClusterCalls.<@Nullable String>await(this.table.read((table) -> table.get(key)), this.patience, wanted);
	}

	@Override
	public @Nullable String remove(String key) {
		return submit(key, new MetadataTable.Put(key, null),
				(before) -> before.map((value) -> new MetadataTable.PutIfAbsent(key, value)).orElse(null))
			.orElse(null);
	}

	@Override
	public @Nullable String putIfAbsent(String key, String value) {
		return submit(key, new MetadataTable.PutIfAbsent(key, value),
				(before) -> before.isEmpty() ? new MetadataTable.Replace(key, value, null) : null)
			.orElse(null);
	}

	@Override
	public boolean replace(String key, String oldValue, String newValue) {
		return submit(key, new MetadataTable.Replace(key, oldValue, newValue),
				(replaced) -> replaced ? new MetadataTable.Replace(key, newValue, oldValue) : null);
	}

	/**
	 * Changes a value.
	 * @param undo returns the command that reverts the change, given its result, or
	 * {@code null}
	 */
	private <R> R submit(String key, Command<MetadataTable, R> command,
			Function<R, @Nullable Command<MetadataTable, ?>> undo) {
		String wanted = "The value of %s can't be changed".formatted(key);
		awaitTakenBack(key, wanted);
		CompletableFuture<R> answer = this.table.submit(command);
		try {
			return ClusterCalls.await(answer.copy(), this.patience, wanted);
		}
		catch (IllegalStateException ex) {
			takeBack(key, answer.thenCompose((late) -> {
				Command<MetadataTable, ?> change = undo.apply(late);
				return (change != null) ? this.table.submit(change) : CompletableFuture.completedFuture(null);
			}));
			throw ex;
		}
	}

	private void takeBack(String key, CompletableFuture<?> change) {
		CompletableFuture<?> done = change.handle((undone, failure) -> {
			if (failure != null) {
				logger.debug("A failed change of {} was not reverted", key, failure);
			}
			return null;
		});
		CompletableFuture<?> all = this.failed.merge(key, done, CompletableFuture::allOf);
		all.thenRun(() -> this.failed.remove(key, all));
	}

	private void awaitTakenBack(String key, String wanted) {
		CompletableFuture<?> change = this.failed.get(key);
		if (change != null) {
			ClusterCalls.await(change.copy(), this.patience, wanted);
		}
	}

}
