package io.omnipaxos.spring.internal.tables;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

import io.omnipaxos.node.ReplicatedLog;
import io.omnipaxos.node.health.HealthReason;
import org.jspecify.annotations.Nullable;

/** A projection that names its tables, on this node. Thread-safe. */
public interface ComparedProjection {

	String name();

	List<String> tables();

	ReplicatedLog<?> log();

	/** Returns why the tables can't be compared at the moment, or {@code null}. */
	@Nullable String obstacle();

	/** Returns what has to be equal on two nodes, before their rows can be. */
	String schema();

	/**
	 * Lets the projection wait for a moment at the end of the log, and returns that
	 * index.
	 */
	long hold();

	void release();

	/**
	 * Reads the tables as they are at an index, and releases the projection as soon as it
	 * has reached that.
	 * @param index at least the index at which the projection is held
	 * @param wanted tells whether the result is still needed
	 * @throws IllegalStateException with the reason if that fails, and with no value of a
	 * row
	 */
	Digests digest(long index, BooleanSupplier wanted);

	/** Takes the result of a comparison in which this node has taken part. */
	void accept(Comparison comparison, long self);

	/** Returns whether the last comparison has named this node for a table. */
	boolean differs(String table);

	/**
	 * Returns the problem of the tables, if any. To be called while the log is healthy.
	 */
	@Nullable HealthReason reason();

	/**
	 * Checks the source of the tables, and begins to build them again.
	 * @return future of the end
	 * @throws IllegalStateException with the reason, if the rows have to stay
	 */
	CompletableFuture<Void> rebuild();

	/**
	 * Returns whether a majority has other rows, and a rebuild can begin, and is likely
	 * to give this node the same ones.
	 */
	boolean isRepairable();

	/** Returns whether a rebuild fails because H2 has a row that its index lacks. */
	boolean hasDamagedIndex();

	/**
	 * Returns why empty tables might not get the same rows again. It continues "because".
	 */
	Optional<String> refillObstacle();

	/** Looks whether another process has rebuilt the same tables. */
	void lookForOthers();

	/** Records the end of a rebuild, and returns whether one has just ended. */
	boolean finishRebuild();

}
