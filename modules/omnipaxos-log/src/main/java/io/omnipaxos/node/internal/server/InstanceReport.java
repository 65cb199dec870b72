package io.omnipaxos.node.internal.server;

/**
 * A running instance that has a log, for operators.
 *
 * @param pid its node ID
 * @param name its name, such as that of its host
 * @param self whether it is this instance
 * @param leads whether it submits the scheduled commands of the log
 * @param startedMillis time of its start, in milliseconds of the epoch
 * @param index length of its log; for another instance, that of up to four seconds ago
 */
public record InstanceReport(long pid, String name, boolean self, boolean leads, long startedMillis, long index) {

}
