package io.omnipaxos.simulation.internal.founding;

/**
 * Something that happens to a deployment.
 *
 * @param name its name in the chronicle
 * @param action makes it happen, and returns when no more pods start or stop
 */
record Change(String name, Runnable action) {
}
