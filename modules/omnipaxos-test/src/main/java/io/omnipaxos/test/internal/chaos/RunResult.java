package io.omnipaxos.test.internal.chaos;

/**
 * Statistics of a successful run.
 *
 * @param steps number of events
 * @param entries number of decided entries
 * @param roundsToDecide election timeouts from the last fault until a new append was
 * decided at a node that is connected to a quorum
 */
public record RunResult(long steps, long entries, double roundsToDecide) {
}
