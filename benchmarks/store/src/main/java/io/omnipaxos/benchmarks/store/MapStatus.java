package io.omnipaxos.benchmarks.store;

/**
 * What a node says about the log of its map.
 *
 * @param compacted index of its latest snapshot
 */
public record MapStatus(boolean leader, long compacted) {
}
