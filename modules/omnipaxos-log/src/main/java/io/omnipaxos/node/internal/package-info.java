/**
 * How a server works. <b>Not for applications</b>: it may change in every release, and is
 * public only because its packages use each other.
 * <p>
 * {@code server} starts and stops a node, and has the logs for users. It uses three
 * others: {@code members} determines the members, {@code log} is one log and its thread,
 * and {@code follow} passes decided entries to listeners. {@code members} and
 * {@code follow} use {@code log}, which uses none of them. {@code shared} runs a node on
 * a storage that all instances share, and {@code backup} copies its logs: both are above
 * {@code server}. {@code settings} reads configuration files, and {@code release} knows
 * the releases of the other nodes.
 * <p>
 * The public API is {@code io.omnipaxos.node}, where only {@code OmniPaxosNode},
 * {@code ManagedNode} and {@code OmniPaxosConfig} use these packages.
 */
@NullMarked
package io.omnipaxos.node.internal;

import org.jspecify.annotations.NullMarked;
